#pragma once

#include <QObject>

namespace lightcone::dialogs::general {

/// Keeps every dialog of the program within its screen. A dialog that cannot shrink enough gets a
/// scroll area above its buttons, and a message box with many lines moves them to its details.
class DialogScreenFitter final : public QObject
{
public:
    explicit DialogScreenFitter(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

} // namespace lightcone::dialogs::general

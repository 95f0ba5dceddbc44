#pragma once

#include <QObject>

namespace lightcone::dialogs::general {

/// Keeps every dialog of the program within its screen. One that cannot shrink enough scrolls above
/// its buttons, and a message with many lines moves them to its details.
class DialogScreenFitter final : public QObject
{
public:
    explicit DialogScreenFitter(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

} // namespace lightcone::dialogs::general

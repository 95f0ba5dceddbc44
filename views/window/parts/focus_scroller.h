#pragma once

#include <QObject>

namespace lightcone::window {

/// Scrolls to the widget that Tab focuses. Qt does so only if the focus was already in the same
/// scroll area.
class FocusScroller final : public QObject
{
public:
    explicit FocusScroller(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

} // namespace lightcone::window

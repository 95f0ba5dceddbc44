#pragma once

#include <QObject>

namespace lightcone::window {

/// Decides what Space does. It presses a button that was reached by Tab, and types a blank in a
/// text field. Everywhere else it plays and pauses.
class SpaceKeyFilter final : public QObject
{
    Q_OBJECT

public:
    explicit SpaceKeyFilter(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool m_byTab = false; ///< true if Tab moved the focus to the current widget
};

} // namespace lightcone::window

#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <QMetaMethod>
#include <QObject>

namespace lightcone::common::run {
class RunView;
}

namespace lightcone::common::theme {

/// The user's position in the run, which all views share. run::RunView owns it, and keeps it within
/// its trace. Views read it, move it, and redraw on changed().
class Cursor final : public QObject
{
    Q_OBJECT

public:
    explicit Cursor(QObject* parent = nullptr)
        : QObject(parent)
    {
    }

    /// event() returns the event whose result is shown, or EventId{} before the first event.
    using QObject::event;
    [[nodiscard]] EventId event() const { return m_event; }

    /// The displayed instant: at or after event(), and before the next event.
    [[nodiscard]] Instant instant() const { return m_instant; }

    /// The selected node or client.
    [[nodiscard]] NodeId node() const { return m_node; }

    /// Returns the Send or Duplicate event of the message that the user has picked in flight.
    /// setEvent() and setNode() clear the message; playback keeps it.
    [[nodiscard]] EventId message() const;
    void setMessage(EventId message);

    /// Whether the cursor follows the end of the run.
    [[nodiscard]] bool followsEnd() const { return m_followsEnd; }

    /// Whether only the causal past and future of event() is highlighted.
    [[nodiscard]] bool showsCone() const { return m_cone; }

    /// Selects an event of the current branch, which happened at `at`. Stops following the end.
    void setEvent(EventId event, Instant at);

    /// Moves to an instant between two events during playback. Does not change followsEnd().
    void setInstant(EventId lastEvent, Instant now);

    void setNode(NodeId node);
    void setFollowsEnd(bool follows);
    void setShowsCone(bool cone);

    /// Asks timelines to show this range.
    void requestRange(Instant first, Instant last) { emit rangeRequested(first, last); }

signals:
    /// Any of the properties above has changed.
    void changed();

    /// Timelines should show this range.
    void rangeRequested(Instant first, Instant last);

    /// A receiver was connected to a signal. Tests use this to paint between any two receivers.
    void receiverAdded(const QMetaMethod& signal);

protected:
    void connectNotify(const QMetaMethod& signal) override { emit receiverAdded(signal); }

private:
    friend class run::RunView; // changes cursor and trace together, before any signal

    EventId m_message{};
    EventId m_event{};
    Instant m_instant{};
    NodeId m_node{};
    bool m_followsEnd = true;
    bool m_cone = false;
};

} // namespace lightcone::common::theme

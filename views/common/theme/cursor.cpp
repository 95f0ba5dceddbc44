#include "views/common/theme/cursor.h"

namespace lightcone::common::theme {

void Cursor::setEvent(EventId event, Instant at)
{
    if (m_event == event && m_instant == at && !m_followsEnd && !m_message) {
        return;
    }
    m_message = {};
    m_event = event;
    m_instant = at;
    m_followsEnd = false;
    emit changed();
}

void Cursor::setInstant(EventId lastEvent, Instant now)
{
    if (m_event == lastEvent && m_instant == now) {
        return;
    }
    m_event = lastEvent;
    m_instant = now;
    emit changed();
}

void Cursor::setNode(NodeId node)
{
    if (m_node != node || m_message) {
        m_message = {};
        m_node = node;
        emit changed();
    }
}

EventId Cursor::message() const
{
    return m_message;
}

void Cursor::setMessage(EventId message)
{
    if (m_message != message) {
        m_message = message;
        emit changed();
    }
}

void Cursor::setFollowsEnd(bool follows)
{
    if (m_followsEnd != follows) {
        m_followsEnd = follows;
        emit changed();
    }
}

void Cursor::setShowsCone(bool cone)
{
    if (m_cone != cone) {
        m_cone = cone;
        emit changed();
    }
}

} // namespace lightcone::common::theme

#include "engine/real/programs/world/reported_states.h"

#include "engine/analysis/checkers/workloads/exact_json.h"

#include <utility>

namespace lightcone::real::programs {

ReportedStates::ReportedStates()
    : m_log(std::make_shared<trace::StateLog>(
          [shapes = m_shapes](BytesView text, const describe::ShapePtr& shape) {
              boost::system::error_code ignored; // recordState() has already validated the text
              return shapes->value(analysis::checkers::parseExactly(text, ignored), shape);
          }))
{
}

bool ReportedStates::recordState(EventId step, NodeId node, std::string_view text)
{
    boost::system::error_code error;
    const auto state = analysis::checkers::parseExactly(text, error);
    if (error || !state.is_object()) {
        return false;
    }
    if (!std::exchange(m_shown, true) && m_shape) {
        m_shape = nullptr;
        m_unread = false;
        m_log->forgetStates();
    }
    store(step, node, state.get_object(), text);
    return true;
}

void ReportedStates::recordLastRead(EventId step, NodeId node, const boost::json::object& read)
{
    if (!m_shown) {
        store(step, node, read, analysis::checkers::jsonText(read));
    }
}

void ReportedStates::store(EventId step, NodeId node, const boost::json::object& state,
                           std::string_view text)
{
    if (!m_unread) {
        const auto shape = m_shapes->record("State", state);
        const auto joined = m_shape ? m_shapes->join(m_shape, shape) : shape;
        const auto unread = m_shapes->opaqueRecord("State");
        m_unread = shape == unread || joined->kind != describe::ShapeKind::Record;
        m_shape = m_unread ? unread : joined;
    }
    if (m_log->stateAt(step, node).first != text) {
        m_log->recordState(step, node, Bytes(text));
        ++m_changes;
    }
}

} // namespace lightcone::real::programs

#pragma once

#include "engine/real/programs/maelstrom/shapes.h"
#include "engine/trace/state_log.h"

#include <memory>
#include <string_view>

namespace lightcone::real::programs {

/// Stores the states that programs report as JSON, and infers a shape that fits all of them.
class ReportedStates
{
public:
    ReportedStates();

    /// Records a node's state after a step. Returns false if the text is not a JSON object.
    bool recordState(EventId step, NodeId, std::string_view text);

    /// Records the node's response to a read. The response serves as the node's state until any
    /// program reports a state of its own.
    void recordLastRead(EventId step, NodeId, const boost::json::object&);

    [[nodiscard]] const std::shared_ptr<trace::StateLog>& log() const { return m_log; }
    [[nodiscard]] const describe::ShapePtr& shape() const { return m_shape; }
    [[nodiscard]] std::uint64_t changes() const { return m_changes; }

private:
    void store(EventId step, NodeId, const boost::json::object&, std::string_view text);

    std::shared_ptr<ShapeInferrer> m_shapes = std::make_shared<ShapeInferrer>();
    std::shared_ptr<trace::StateLog> m_log;
    bool m_shown = false; ///< true once a program has reported its own state
    describe::ShapePtr m_shape;
    bool m_unread = false; ///< true if the states have no common record shape
    std::uint64_t m_changes = 0;
};

} // namespace lightcone::real::programs

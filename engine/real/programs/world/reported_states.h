#pragma once

#include "engine/real/programs/maelstrom/shapes.h"
#include "engine/trace/state_log.h"

#include <memory>
#include <string_view>

namespace lightcone::real::programs {

/// Keeps the states that programs show as JSON, and finds the shape that fits them all.
class ReportedStates
{
public:
    ReportedStates();

    /// A node's state after its step. Returns false if the text is no object.
    bool recordState(EventId step, NodeId, std::string_view text);

    /// The same for what the node has answered to a read. It stands in for the state until any
    /// program shows its own.
    void recordLastRead(EventId step, NodeId, const boost::json::object&);

    [[nodiscard]] const std::shared_ptr<trace::StateLog>& log() const { return m_log; }
    [[nodiscard]] const describe::ShapePtr& shape() const { return m_shape; }
    [[nodiscard]] std::uint64_t changes() const { return m_changes; }

private:
    void store(EventId step, NodeId, const boost::json::object&, std::string_view text);

    std::shared_ptr<ShapeInferrer> m_shapes = std::make_shared<ShapeInferrer>();
    std::shared_ptr<trace::StateLog> m_log;
    bool m_shown = false; ///< a program has shown its own state
    describe::ShapePtr m_shape;
    bool m_unread = false; ///< the states have no common record shape
    std::uint64_t m_changes = 0;
};

} // namespace lightcone::real::programs

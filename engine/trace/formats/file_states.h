#pragma once

#include "engine/describe/shape.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/file_payload.h"
#include "engine/trace/index.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

namespace lightcone::trace::formats {

/// Provides the states that are stored in a file. A query starts at the nearest block, and a query
/// for a slightly later event continues from the previous position. If the file's states are lost,
/// the events still show which nodes were up and which messages were in flight.
class FileStates final : public StateSource
{
public:
    struct Segment
    {
        EventId first{};
        EventId last{};
        std::vector<Block> blocks; ///< only the first block has a keyframe
    };

    /// The segments must be ordered and must not overlap.
    FileStates(FileBytes, TracePtr, std::shared_ptr<const std::vector<describe::ShapePtr>>,
               std::vector<Segment>);
    ~FileStates() override;

    [[nodiscard]] ClusterState at(EventId) const override;
    void visitFields(std::span<const EventId>,
                     const std::function<bool(EventId, const MemberFields&)>& see) const override;
    void replayChanges(EventId first, EventId last, StateRecorder&) const override;

private:
    class Cursor;
    class LazyFields;
    class ChangeForwarder;

    [[nodiscard]] const Segment* segmentAt(EventId) const;
    Cursor& cursorAt(EventId) const;
    [[nodiscard]] ClusterState clusterStateAt(const Cursor&, EventId) const;
    [[nodiscard]] Instant instantOf(EventId) const;
    [[nodiscard]] Instant dueOf(EventId message) const;

    FileBytes m_file;
    TracePtr m_trace;
    std::shared_ptr<const std::vector<describe::ShapePtr>> m_shapes;
    std::vector<Segment> m_segments;
    mutable std::mutex m_mutex;
    mutable std::unique_ptr<Cursor> m_cursor;
    mutable std::unique_ptr<EventIndex> m_index; ///< created on first use
};

} // namespace lightcone::trace::formats

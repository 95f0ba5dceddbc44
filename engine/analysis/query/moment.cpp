#include "engine/analysis/query/moment.h"

#include "engine/describe/codec.h"
#include "engine/trace/field_finder.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::query {

namespace {

/// The nodes' states as a StateSource reports them. Only requested fields are decoded.
class ReplayedCluster final : public ClusterView
{
public:
    explicit ReplayedCluster(std::vector<std::string> expected)
        : m_requested(std::move(expected))
    {
    }

    void updateNode(const trace::NodeState& node, const describe::ShapePtr& shape, BytesView state,
                    describe::Pieces pieces)
    {
        auto& row = rowOf(node, shape);
        const bool found = !row.fields.empty()
            && row.finder.find(*shape, row.fields.back().index + 1, state, pieces);
        for (auto& field : row.fields) {
            m_changed |= field.set(found ? row.finder.field(state, field.index) : BytesView());
        }
    }

    void updateNode(const trace::NodeState& node, const describe::ShapePtr& shape,
                    describe::Object state)
    {
        state.layout->places(state.address, m_fieldAddresses.data());
        for (auto& field : rowOf(node, shape).fields) {
            m_bytes.clear();
            ByteWriter writer(m_bytes);
            describe::encode(*state.layout->parts[field.index].layout,
                             m_fieldAddresses[field.index], writer);
            m_changed |= field.set(m_bytes);
        }
    }

    [[nodiscard]] bool wants(const describe::FieldShape& field) const
    {
        return std::ranges::contains(m_requested, field.name);
    }

    /// Returns whether a requested field or a node's status has changed since the last call. Always
    /// returns true once the query has read the current time.
    bool takeChange() { return std::exchange(m_changed, false) || m_readsTime; }

    void passTo(Instant now) { m_now = now; }

    [[nodiscard]] std::size_t size() const override { return m_rows.size(); }
    [[nodiscard]] NodeId id(std::size_t index) const override { return m_rows[index].id; }
    [[nodiscard]] trace::Life life(std::size_t index) const override { return m_rows[index].life; }
    [[nodiscard]] Instant now() const override
    {
        m_readsTime = true;
        return m_now;
    }

    [[nodiscard]] const describe::Value& field(std::size_t index,
                                               std::string_view name) const override
    {
        const auto& row = m_rows[index];
        for (const auto& field : row.fields) {
            const auto& declared = row.shape->fields[field.index];
            if (declared.name != name) {
                continue;
            }
            if (!field.value) {
                auto value = describe::decodeValue(declared.shape, BytesView(field.bytes));
                field.value = value ? std::move(*value) : describe::Value();
            }
            return *field.value;
        }
        return m_missing;
    }

private:
    struct Field
    {
        std::size_t index = 0; ///< the field's index in the state record
        Bytes bytes{};
        mutable std::optional<describe::Value> value{};

        /// Stores the field's encoded value, and returns whether the value has changed.
        bool set(BytesView now)
        {
            if (bytes == now) {
                return false;
            }
            bytes = now;
            value.reset();
            return true;
        }
    };

    struct NodeEntry
    {
        NodeId id;
        trace::Life life = trace::Life::NotStarted;
        describe::ShapePtr shape{};
        trace::FieldFinder finder{};
        std::vector<Field> fields{}; ///< the requested fields, in declaration order
    };

    NodeEntry& rowOf(const trace::NodeState& node, const describe::ShapePtr& shape)
    {
        auto row = std::ranges::find(m_rows, node.id, &NodeEntry::id);
        if (row == m_rows.end()) {
            row = m_rows.insert(row, NodeEntry{node.id});
        }
        m_changed |= row->life != node.life || row->shape != shape || !shape;
        row->life = node.life;
        if (row->shape != shape) {
            *row = NodeEntry{node.id, node.life, shape};
            const bool isRecord = shape && shape->kind == describe::ShapeKind::Record;
            for (std::size_t i = 0; isRecord && i < shape->fields.size(); ++i) {
                if (wants(shape->fields[i])) {
                    row->fields.push_back({i});
                }
            }
        }
        return *row;
    }

    std::vector<std::string> m_requested;
    describe::Value m_missing;
    bool m_changed = false;
    mutable bool m_readsTime = false;
    std::array<const void*, describe::Layout::mostMembers> m_fieldAddresses{};
    Bytes m_bytes;
    std::vector<NodeEntry> m_rows;
    Instant m_now{};
};

/// Keeps a ReplayedCluster up to date with what a StateSource reports.
class ClusterRecorder : public trace::StateRecorder, public trace::FieldFilter
{
public:
    explicit ClusterRecorder(const Query& query)
        : m_cluster(query.stateFields())
    {
    }

    void recordNode(EventId event, const trace::NodeState& node, const describe::ShapePtr& shape,
                    BytesView state) override
    {
        recordPatch(event, node, shape, state, {});
    }

    void recordMachine(EventId event, const trace::NodeState& node, const describe::ShapePtr& shape,
                       describe::Object state) override
    {
        reach(event);
        m_cluster.updateNode(node, shape, state);
        m_reported = true;
    }

    void recordPatch(EventId event, const trace::NodeState& node, const describe::ShapePtr& shape,
                     BytesView state, describe::Pieces pieces) override
    {
        reach(event);
        if (!isClient(node.id)) {
            m_cluster.updateNode(node, shape, state, pieces);
            m_reported = true;
        }
    }

    [[nodiscard]] bool wants(const describe::FieldShape& field) const override
    {
        return m_cluster.wants(field);
    }
    [[nodiscard]] bool needsDetails() const override { return false; }
    void recordFlight(EventId, EventId, Instant, bool) override { }
    void recordLinks(EventId, const std::vector<trace::LinkState>&) override { }
    void recordRules(EventId, const std::vector<std::string>&) override { }

protected:
    /// Called when the replay reaches an event. All states reported so far belong to earlier
    /// events.
    virtual void reach(EventId) = 0;

    ReplayedCluster& cluster() { return m_cluster; }
    bool takeReport() { return std::exchange(m_reported, false); }

private:
    ReplayedCluster m_cluster;
    bool m_reported = false;
};

class EventWalk final : public ClusterRecorder
{
public:
    using Visitor = std::function<bool(EventId, const ClusterView&, bool)>;

    EventWalk(const Query& query, const RecordedRun& past, const Visitor& see)
        : ClusterRecorder(query)
        , m_past(past)
        , m_see(see)
    {
    }

    [[nodiscard]] bool goesOn() const { return m_goesOn; }

    void reach(EventId event) override
    {
        for (; m_goesOn && m_next < event && m_next <= m_past.last; ++m_next.value) {
            cluster().passTo((*m_past.trace)[m_next].at);
            const bool changed = takeReport() && cluster().takeChange();
            m_goesOn = m_see(m_next, cluster(), changed || m_next == EventId(1));
        }
    }

private:
    const RecordedRun& m_past;
    const Visitor& m_see;
    EventId m_next{1};
    bool m_goesOn = true;
};

/// Evaluates a query on a range of a run's events, one event at a time.
class RangeScanner final : public ClusterRecorder
{
public:
    RangeScanner(const Query& query, const RecordedRun& past, EventId first, EventId last)
        : ClusterRecorder(query)
        , m_query(query)
        , m_past(past)
        , m_first(first)
        , m_last(last)
    {
        if (query.usesEvents()) {
            m_filter.emplace(query, past.trace);
        }
    }

    /// Evaluates the query on the range. Node states are replayed only if the query uses them.
    void scan()
    {
        if (m_filter && !m_query.usesPastStates()) {
            m_filter->skipTo(EventId(m_first.value - 1));
        }
        if (m_query.usesStates() && m_past.states != nullptr) {
            m_past.states->replayChanges(m_first, m_last, *this);
        }
        reach(EventId(m_last.value + 1));
    }

    [[nodiscard]] const std::vector<EventId>& moments() const { return m_moments; }
    [[nodiscard]] const std::vector<MatchInterval>& periods() const { return m_periods; }
    [[nodiscard]] const std::optional<Error>& problem() const { return m_problem; }

private:
    void reach(EventId event) override
    {
        if (event <= m_now) {
            return;
        }
        cluster().passTo(m_now ? (*m_past.trace)[m_now].at : Instant{});
        if (m_filter) {
            matchEvents(std::min(EventId(event.value - 1), m_last));
        } else if (takeReport() && (!m_now || cluster().takeChange())) {
            matchStates();
        }
        m_now = event;
    }

    void matchEvents(EventId last)
    {
        while (m_filter->processedCount() < last.value) {
            const bool fits = m_filter->matchNext(&cluster());
            const EventId id(m_filter->processedCount());
            if (fits && id >= m_first) {
                m_moments.push_back(id);
                m_periods.push_back({id, id});
            }
        }
        m_problem = m_filter->problem();
    }

    void matchStates()
    {
        const auto answer = m_query.evaluateOn(cluster());
        if (!answer) {
            m_problem = m_problem ? m_problem : std::optional(answer.error());
            return;
        }
        if (*answer && !m_held && m_now >= m_first) {
            m_moments.push_back(m_now);
        }
        // Before the first event no node has started, so nothing can hold yet.
        const bool holds = *answer && m_now;
        if (holds && !m_held) {
            m_periods.push_back({m_now, {}});
        } else if (!holds && m_held) {
            m_periods.back().end = m_now;
        }
        m_held = holds;
    }

    const Query& m_query;
    const RecordedRun& m_past;
    EventId m_first;
    EventId m_last;
    EventId m_now{};
    bool m_held = false;
    std::optional<EventFilter> m_filter;
    std::vector<EventId> m_moments;
    std::vector<MatchInterval> m_periods;
    std::optional<Error> m_problem;
};

constexpr std::uint64_t firstRangeSize = 1 << 14;
constexpr std::uint64_t maxRangeSize = 1 << 20;

Result<std::vector<EventId>> momentsIn(const Query& query, const RecordedRun& past, EventId first,
                                       EventId last, const Progress& progress)
{
    if (progress.cancelled()) {
        return fail("cancelled");
    }
    RangeScanner scanner(query, past, first, last);
    scanner.scan();
    if (scanner.problem()) {
        return *scanner.problem();
    }
    return scanner.moments();
}

/// Returns an error if the query cannot be evaluated on the recorded run.
std::optional<Error> whyNotAsked(const Query& query, const RecordedRun& past)
{
    return query.usesStates() && past.states == nullptr
        ? std::optional(fail("this run has no node states to query"))
        : std::nullopt;
}

/// Returns the event at which a scan must begin. A query about past states must be evaluated from
/// the first event of the run.
EventId beginningOf(const Query& query, EventId first)
{
    return query.usesPastStates() ? EventId(1) : first;
}

} // namespace

Result<std::optional<EventId>> findNextMatch(const Query& query, const RecordedRun& past,
                                             EventId after, const Progress& progress)
{
    if (auto why = whyNotAsked(query, past)) {
        return std::move(*why);
    }
    auto length = firstRangeSize;
    for (auto first = after.value + 1; first <= past.last.value;) {
        const EventId last(std::min(first + length - 1, past.last.value));
        const auto moments =
            momentsIn(query, past, beginningOf(query, EventId(first)), last, progress);
        if (!moments) {
            return moments.error();
        }
        const auto found = std::ranges::upper_bound(*moments, after);
        if (found != moments->end()) {
            return std::optional(*found);
        }
        first = last.value + 1;
        length = std::min(length * 2, maxRangeSize);
    }
    return std::optional<EventId>{};
}

void forEachEvent(const Query& query, const RecordedRun& past,
                  const std::function<bool(EventId, const ClusterView&, bool)>& see)
{
    EventWalk walk(query, past, see);
    auto length = firstRangeSize;
    for (std::uint64_t first = 1; first <= past.last.value && walk.goesOn();) {
        const EventId last(std::min(first + length - 1, past.last.value));
        if (query.usesStates() && past.states != nullptr) {
            past.states->replayChanges(EventId(first), last, walk);
        }
        first = last.value + 1;
        walk.reach(EventId(first));
        length = std::min(length * 2, maxRangeSize);
    }
}

Result<std::optional<EventId>> findPreviousMatch(const Query& query, const RecordedRun& past,
                                                 EventId before, const Progress& progress)
{
    if (auto why = whyNotAsked(query, past)) {
        return std::move(*why);
    }
    auto length = firstRangeSize;
    auto last = std::min(before.value - (before ? 1 : 0), past.last.value);
    while (last > 0) {
        const EventId first(last > length ? last - length + 1 : 1);
        const auto moments =
            momentsIn(query, past, beginningOf(query, first), EventId(last), progress);
        if (!moments) {
            return moments.error();
        }
        if (!moments->empty()) {
            return std::optional(moments->back());
        }
        last = query.usesPastStates() ? 0 : first.value - 1;
        length = std::min(length * 2, maxRangeSize);
    }
    return std::optional<EventId>{};
}

Result<void> extendMatchIntervals(const Query& query, const RecordedRun& past, EventId after,
                                  std::vector<MatchInterval>& periods)
{
    if (auto why = whyNotAsked(query, past)) {
        return std::move(*why);
    }
    RangeScanner scanner(query, past, beginningOf(query, EventId(after.value + 1)), past.last);
    scanner.scan();
    if (scanner.problem()) {
        return *scanner.problem();
    }
    // Close the last interval if it is open. The loop extends it again if the query still holds at
    // the start of the new range.
    const bool open = !periods.empty() && !periods.back().end;
    if (open) {
        periods.back().end = after;
    }
    for (const auto& period : scanner.periods()) {
        if (period.begin <= after && open) {
            periods.back().end = period.end;
        } else if (!period.end || period.end > after) {
            periods.push_back(period);
        }
    }
    return {};
}

} // namespace lightcone::analysis::query

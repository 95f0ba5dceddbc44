#include "engine/render/timeline/logical_clocks.h"

#include <algorithm>
#include <utility>

namespace lightcone::render {

using trace::Kind;

LogicalClocks::LogicalClocks(std::vector<NodeId> columns, StagingPtr staging)
    : m_columns(std::move(columns))
    , m_staging(std::move(staging))
{
}

bool LogicalClocks::matchesConfiguration(const std::vector<NodeId>& columns,
                                         const StagingPtr& staging) const
{
    return m_columns == columns && m_staging == staging;
}

void LogicalClocks::grow(const TimelineIndex& index)
{
    while (m_size < index.size()) {
        const EventId id(++m_size);
        const auto kind = index.trace()[id].kind;
        if (kind == Kind::Send || kind == Kind::Deliver) {
            handleEvent(index, id);
        }
    }
}

void LogicalClocks::handleEvent(const TimelineIndex& index, EventId id)
{
    const auto& trace = index.trace();
    const auto& event = trace[id];
    auto& process = m_processes[event.node];
    auto& counters = process.counters;
    counters.resize(1 + m_columns.size());
    if (event.kind == Kind::Deliver) {
        receive(trace, id, process);
    }
    const bool counts = !index.hides(event) && (!m_staging || m_staging->showsMessage(trace, id));
    const auto joins = [&](EventId earlier) {
        return earlier && event.cause && trace[earlier].at == event.at
            && (event.cause == earlier || event.cause == trace[earlier].cause);
    };
    if (counts && !joins(process.stamped)) {
        process.stamped = id;
        ++counters.front();
        if (const auto own = std::ranges::find(m_columns, event.node); own != m_columns.end()) {
            ++counters[1 + static_cast<std::size_t>(own - m_columns.begin())];
        }
    }
    m_events.push_back(static_cast<std::uint32_t>(id.value));
    m_rows.push_back(counts ? static_cast<std::uint32_t>(process.stamped.value) : 0);
    m_rows.insert(m_rows.end(), counters.begin(), counters.end());
}

void LogicalClocks::receive(const trace::Trace& trace, EventId arrival, Process& process) const
{
    process.stamped = {};
    auto sent = trace[arrival].cause;
    while (sent && trace[sent].kind == Kind::Duplicate) {
        sent = trace[sent].cause;
    }
    const auto row = rowOf(sent);
    for (std::size_t i = 1; i < row.size(); ++i) {
        process.counters[i - 1] = std::max(process.counters[i - 1], row[i]);
    }
}

std::span<const std::uint32_t> LogicalClocks::rowOf(EventId id) const
{
    const auto [low, high] = TimelineIndex::indexRangeOf(m_events, id, id);
    const auto width = 2 + m_columns.size();
    return std::span(m_rows).subspan(low * width, (high - low) * width);
}

LogicalClocks::Timestamp LogicalClocks::timestampOf(EventId id) const
{
    const auto row = rowOf(id);
    return row.empty() || row[0] == 0 ? Timestamp{}
                                      : Timestamp{EventId(row[0]), row[1], row.subspan(2)};
}

} // namespace lightcone::render

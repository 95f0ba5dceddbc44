#include "engine/render/boards/log_row.h"

#include "engine/analysis/requests/mark_index.h"

#include <algorithm>
#include <limits>

namespace lightcone::render {

using describe::Facet;
using trace::Kind;
using trace::Life;

namespace {

constexpr std::uint64_t farthestWrite = 20'000; ///< how many events are searched backwards
constexpr std::uint64_t highestIndex = std::uint64_t{1} << 62; ///< so that sums do not overflow

/// Finds the node's writes that no sync covers. A crashed node has lost them.
void findUnwritten(const BoardContext& context, LogRow& row)
{
    const auto& node = *row.node;
    const auto name = context.path("write");
    if (name.empty() || (node.unsyncedWrites == 0 && node.life != Life::Crashed)) {
        return;
    }
    EventId synced;
    context.visitEventsBackwards(farthestWrite, [&](EventId id, const trace::Event& event) {
        if (event.node == node.id && event.kind == Kind::Sync && !synced) {
            synced = event.cause;
        }
        if (id > synced && event.node == node.id && event.kind == Kind::Write && event.payload
            && event.payload->name() == name) {
            const auto value = event.payload->describe();
            const ValueFormatter write(context.about, &value);
            const auto entries = context.path("writeEntries");
            const auto count = entries.empty() ? 1 : elementsOf(write.find(entries)).size();
            if (const auto index = numberIn(write.find(context.path("writeIndex")))) {
                row.unwritten.emplace_back(*index, *index + count - 1);
            }
        }
        return id > synced && (event.node != node.id || event.kind != Kind::Restart);
    });
}

bool namesShownRequest(const BoardContext& context, const describe::Value& value)
{
    if (value.exists() && value.kind() == describe::ShapeKind::Request) {
        return analysis::requests::traceRequestId(value.asRequest(), context.about)
            == context.options.request->id;
    }
    return value.exists() && std::ranges::any_of(value.children(), [&](const auto& part) {
               return namesShownRequest(context, part);
           });
}

} // namespace

std::uint64_t indexOfRequest(const BoardContext& context, const LogRow& log)
{
    const auto maximum =
        context.options.request ? std::min<std::size_t>(log.entries.size(), 500) : 0;
    for (std::size_t back = 0; back < maximum; ++back) {
        if (namesShownRequest(context, log.entries[log.entries.size() - 1 - back])) {
            return log.last() - back;
        }
    }
    return 0;
}

const describe::Value* LogRow::at(std::uint64_t index) const
{
    const auto* entry = index >= start && index <= last() ? &entries[index - start] : nullptr;
    const bool exists = entry != nullptr && entry->exists() && !entry->isEmptyOptional();
    return exists && (!hasHoles || entryEpoch(*entry) != 0) ? entry : nullptr;
}

bool LogRow::isCommitted(std::uint64_t index) const
{
    return index <= committed.value_or(0)
        || std::ranges::any_of(committedAhead,
                               [index](const auto& each) { return numberIn(&each) == index; });
}

bool LogRow::isUnwritten(std::uint64_t index) const
{
    return std::ranges::any_of(unwritten, [index](const auto& range) {
        return index >= range.first && index <= range.second;
    });
}

LogRow logOf(const BoardContext& context, const trace::NodeState& node)
{
    const auto* log = context.field(node, "log", Facet::Log);
    LogRow row{&node, log != nullptr || node.life == Life::NotStarted, elementsOf(log)};
    row.start = std::clamp<std::uint64_t>(
        numberIn(context.field(node, "start", Facet::LogStart)).value_or(1), 1, highestIndex);
    row.committed = numberIn(context.field(node, "committed", Facet::Committed));
    row.committedAhead = elementsOf(context.field(node, "committedAhead"));
    row.hasHoles = !context.path("slots").empty();
    row.epoch = numberIn(context.field(node, "epoch", Facet::Epoch)).value_or(0);
    findUnwritten(context, row);
    const auto handed = numberIn(context.field(node, "handedToDisk"));
    if (handed && roleOf(context.about, node, {}).tone == describe::Tone::Strong) {
        row.unwritten.emplace_back(*handed + 1, std::numeric_limits<std::uint64_t>::max());
    }
    return row;
}

const LogRow* leaderAmong(const BoardContext& context, const std::vector<LogRow>& rows)
{
    const LogRow* leader = nullptr;
    std::uint64_t newestEntry = 0;
    for (const auto& row : rows) {
        if (row.node->life == Life::Up && (leader == nullptr || row.epoch > leader->epoch)
            && roleOf(context.about, *row.node, {}).tone == describe::Tone::Strong) {
            leader = &row;
        }
        if (const auto* entry = row.at(row.last())) {
            newestEntry = std::max(newestEntry, entryEpoch(*entry));
        }
    }
    return leader != nullptr && leader->epoch >= newestEntry ? leader : nullptr;
}

std::uint64_t firstReplaced(const LogRow& row, const LogRow& leader)
{
    // Two logs that agree at an index also agree at all lower indexes, so search from the end.
    std::uint64_t first = 0;
    for (auto index = row.last(); index >= std::max(row.start, leader.start); --index) {
        const auto* own = row.at(index);
        const auto* right = leader.at(index);
        if (own == nullptr
            || entryEpoch(*own) == (right != nullptr ? entryEpoch(*right) : leader.epoch)) {
            break;
        }
        first = index;
    }
    return first;
}

} // namespace lightcone::render

#include "engine/session/runner/erased_writes.h"

#include "engine/analysis/history/trace_history.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/node/rescue.h"
#include "engine/sim/disk_backups.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace lightcone::session {

namespace {

/// Checks whether a disk contains a given write of a history.
class WriteFinder
{
public:
    WriteFinder(const analysis::history::History& history, const node::Rescue& rescue)
        : m_rescue(&rescue)
    {
        for (const auto& each : history.operations()) {
            if (each.action != analysis::history::Action::Read) {
                auto& latest = m_latestEnd[{each.key, each.value}];
                latest = std::max(latest, each.ended());
            }
        }
    }

    /// Returns true if the disk has the write's value, or the value of another write to the same
    /// key that may have taken effect later.
    bool has(const node::Disk& disk, const analysis::history::Operation& write)
    {
        const auto& values = valuesOn(disk);
        const auto value = values.find(write.key);
        const auto found =
            m_latestEnd.find({write.key,
                              value == values.end() ? analysis::history::Datum()
                                                    : analysis::history::Datum(value->second)});
        return found != m_latestEnd.end() && found->second > write.invoked;
    }

private:
    using Values = std::map<analysis::history::SmallText, analysis::history::SmallText>;

    const Values& valuesOn(const node::Disk& disk)
    {
        const auto [known, isNew] = m_values.try_emplace(&disk);
        if (const auto contents = isNew ? m_rescue->contents(disk) : std::nullopt) {
            for (const auto& [key, value] : *contents) {
                known->second.emplace(analysis::history::toDatum(key),
                                      analysis::history::toDatum(value));
            }
        }
        return known->second;
    }

    const node::Rescue* m_rescue;
    std::map<std::pair<analysis::history::SmallText, analysis::history::Datum>, std::uint64_t>
        m_latestEnd;
    std::map<const node::Disk*, Values> m_values;
};

/// Returns true if replacing or restoring a disk removed the last copy of the write. A backup from
/// before the acknowledgement does not count as a copy, because the restored node may consider the
/// write failed.
bool wentWithADisk(const analysis::history::Operation& write, const sim::DiskBackups& backups,
                   WriteFinder& finder)
{
    std::vector<sim::Slot> tooEarly;
    for (const auto& swap : backups.swaps()) {
        if (swap.act < write.request) {
            continue;
        }
        if (swap.saved && swap.saved < write.reply) {
            tooEarly.push_back(swap.member);
        }
        bool isLeft = false;
        for (sim::Slot member = 0; member < swap.after.size() && !isLeft; ++member) {
            isLeft =
                !std::ranges::contains(tooEarly, member) && finder.has(*swap.after[member], write);
        }
        if (!isLeft && finder.has(*swap.lost, write)) {
            return true;
        }
    }
    return false;
}

/// Returns the last act that replaced a disk before the first backup, or an empty id. The
/// simulation has not kept that disk, so an earlier write may have gone with it.
EventId lastUnkeptReplacement(const trace::Trace& trace, const sim::Simulation& world)
{
    using faults::actions::SetDisk;
    const auto& kept = world.recovery().backups()->swaps();
    EventId last;
    trace::forEach(trace, EventId(1), world.last(), [&](EventId id, const trace::Event& event) {
        if (event.kind != trace::Kind::Act
            || std::ranges::contains(kept, id, &sim::DiskBackups::DiskSwap::act)) {
            return;
        }
        const auto act = faults::actions::parseActEvent(event);
        const auto* disk = act ? std::get_if<SetDisk>(&*act) : nullptr;
        if (disk != nullptr && disk->state == faults::actions::DiskState::Replaced) {
            last = id;
        }
    });
    return last;
}

bool isAmongDiscarded(const analysis::history::Operation& write, const sim::Simulation& world)
{
    const auto isSame = [&](const std::string& key, const std::string& value) {
        return analysis::history::SmallText(analysis::history::toDatum(key)) == write.key
            && analysis::history::SmallText(analysis::history::toDatum(value)) == *write.value;
    };
    for (sim::Slot member = 0; member < world.sights().size(); ++member) {
        for (const auto& each : world.recovery().backups()->discardedBy(member)) {
            const auto* put = std::get_if<kv::Put>(&each.operation);
            const auto* cas = std::get_if<kv::Cas>(&each.operation);
            if ((put != nullptr && isSame(put->key, put->value))
                || (cas != nullptr && isSame(cas->key, cas->desired))) {
                return true;
            }
        }
    }
    return false;
}

/// Returns the keys of protocol-specific requests. A history omits most of them, although they may
/// overwrite any value, and a request with a context may leave several values.
std::set<analysis::history::SmallText> keysOfOtherRequests(const trace::Trace& trace, EventId last)
{
    std::set<analysis::history::SmallText> keys;
    trace::forEach(trace, EventId(1), last, [&](EventId, const trace::Event& event) {
        if (event.kind != trace::Kind::Request || !event.payload) {
            return;
        }
        const auto request = event.payload->describe();
        const auto* key = request.held().find("key");
        if (key != nullptr && key->held().kind() == describe::ShapeKind::Text
            && (!analysis::history::operationOf(request)
                || request.held().find("context") != nullptr)) {
            keys.emplace(analysis::history::toDatum(key->held().asText()));
        }
    });
    return keys;
}

} // namespace

analysis::checkers::Verdict verdictOnErasedWrites(const trace::TracePtr& trace,
                                                  const sim::Simulation& world)
{
    using analysis::checkers::Verdict;
    if (world.recovery().backups() == nullptr) {
        return Verdict::holds(0, "no disk was saved");
    }
    const auto& rescue = node::rescueOf(world.protocol());
    const auto keepsKeys = [&](const node::Sight& each) {
        return rescue.contents(*each.disk).has_value();
    };
    if (!analysis::history::hasHistory(trace->about())
        || std::ranges::none_of(world.sights(), keepsKeys)) {
        return Verdict::notChecked("the requests of this protocol are not about keys and values");
    }
    analysis::history::TraceHistory gathered(trace);
    gathered.readEvents(world.last());
    const auto history = gathered.history();
    const auto unknown = keysOfOtherRequests(*trace, world.last());
    const auto checkedAfter = lastUnkeptReplacement(*trace, world);
    WriteFinder finder(history, rescue);
    std::uint64_t examined = 0;
    for (const auto& write : history.operations()) {
        if (write.action == analysis::history::Action::Read || !write.value || write.missed
            || write.ending != analysis::history::OperationStatus::Ok || unknown.contains(write.key)
            || write.request < checkedAfter) {
            continue;
        }
        ++examined;
        const auto hasIt = [&](const node::Sight& each) { return finder.has(*each.disk, write); };
        if (std::ranges::any_of(world.sights(), hasIt)
            || wentWithADisk(write, *world.recovery().backups(), finder)) {
            continue;
        }
        const bool isKept = isAmongDiscarded(write, world);
        if (!isKept || !world.recovery().backups()->wouldRaiseAlarm(world)) {
            return Verdict::violated(
                fmt::format("the write of {} to {} was acknowledged at {}, and {}",
                            std::string_view(*write.value), std::string_view(write.key),
                            toText(write.until),
                            isKept ? "it survives only among a node's discarded writes, and no "
                                     "alarm was raised"
                                   : "the nodes have erased its last copy"),
                write.reply);
        }
    }
    return Verdict::holds(examined, "no write was acknowledged");
}

} // namespace lightcone::session

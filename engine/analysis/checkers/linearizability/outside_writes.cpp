#include "engine/analysis/checkers/linearizability/outside_writes.h"

#include "engine/describe/utf8.h"
#include "engine/describe/words.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/coverage.h"

#include <algorithm>
#include <map>

namespace lightcone::analysis::checkers {
namespace {

/// The `detail` that marks a Note event as a write by an outside client. The note's tag identifies
/// the key, and its cause is an event that preceded the write.
constexpr std::uint8_t outsideWriteDetail = 3;
constexpr std::uint16_t tagOfAnyKey = 0;

/// Returns a 16-bit FNV-1a hash of the key. Only the first 128 bytes are hashed, because messages
/// truncate long keys. Trace files store this tag. A collision can downgrade a violation to
/// "suspect", but never the reverse.
std::uint16_t tagOfKey(std::string_view key)
{
    std::uint32_t hash = 2'166'136'261U;
    for (const char each : key.substr(0, 128)) {
        hash = (hash ^ static_cast<unsigned char>(each)) * 16'777'619U;
    }
    return static_cast<std::uint16_t>(hash % 0xFFFFU + 1);
}

/// Returns whether any string parameter contains the value. For example, Raft's initial logs are
/// given as such a parameter.
bool isInParameters(const describe::Value& parameters, std::string_view value)
{
    if (parameters.exists() && parameters.kind() == describe::ShapeKind::Text) {
        return !parameters.asText().empty() && parameters.asText().contains(value);
    }
    return parameters.exists()
        && std::ranges::any_of(parameters.children(), [value](const describe::Value& each) {
               return isInParameters(each, value);
           });
}

/// Returns, for each key, the first operation that observed a value that no known client wrote. The
/// history represents each such value by a synthetic write at its start.
std::map<std::string, std::size_t> answersWithoutWriter(const History& history,
                                                        const trace::RunInfo& about)
{
    const auto& operations = history.operations();
    std::set<std::pair<SmallText, SmallText>> values;
    for (const auto& each : operations) {
        if (each.invoked == 0 && each.value
            && !isInParameters(about.parameters, history::plainTextOf(each.value->view()))) {
            values.emplace(each.key, *each.value);
        }
    }
    std::map<std::string, std::size_t> first;
    for (std::size_t place = 0; place < operations.size() && !values.empty(); ++place) {
        const auto& each = operations[place];
        const auto& seen = each.missed   ? each.found
            : each.action == Action::Cas ? each.expected
                                         : each.value;
        if (each.ending == OperationStatus::Ok && seen && values.contains({each.key, *seen})) {
            auto& known = first.try_emplace(each.key.str(), place).first->second;
            known = each.closed < operations[known].closed ? place : known;
        }
    }
    return first;
}

/// A trace's evidence of writes that are not among the operations of its history.
struct OtherWriters
{
    bool mayExist = false;
    /// by key tag: the earliest event that an outside write followed
    std::map<std::uint16_t, EventId> wroteAfter{};

    OtherWriters(const History& history, const trace::Trace& trace, EventId last)
    {
        std::ptrdiff_t requests = 0;
        trace::forEach(trace, EventId(1), last, [&](EventId, const trace::Event& event) {
            requests += event.kind == trace::Kind::Request ? 1 : 0;
            if (isOutsideWrite(event)) {
                auto& after = wroteAfter.try_emplace(event.tag, event.cause).first->second;
                after = std::min(after, event.cause);
            }
        });
        // The history omits some types of requests, and those requests may also write.
        mayExist = trace::capabilitiesOf(trace.about()).othersMayWrite
            || requests > std::ranges::count_if(history.operations(), [](const Operation& each) {
                   return static_cast<bool>(each.request);
               });
    }

    [[nodiscard]] bool mayExplain(const Operation& answered) const
    {
        const auto precedes = [&](std::uint16_t tag) {
            const auto found = wroteAfter.find(tag);
            return found != wroteAfter.end() && found->second < answered.reply;
        };
        return precedes(tagOfAnyKey)
            || precedes(tagOfKey(history::plainTextOf(answered.key.view())));
    }
};

/// Adjusts the result for a trace with missing steps. A violation before the first missing step
/// remains a violation, unless outside clients may write. Any other violation becomes suspect.
void weighMissingSteps(LinearizabilityResult& result, const History& history,
                       const trace::Trace& trace, EventId last)
{
    trace::StepCoverage coverage(trace.about());
    EventId complete{};
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        coverage.observe(id, event);
        complete = coverage.isCompleteSince(EventId(1)) ? id : complete;
    });
    result.status = VerdictStatus::NotChecked;
    for (auto& key : result.keys) {
        if (!key.culprit) {
            continue;
        }
        if (history.operations()[*key.culprit].reply > complete
            || trace::capabilitiesOf(trace.about()).othersMayWrite) {
            key.status = VerdictStatus::Suspect;
            key.outside = OutsideWrite::Before;
        }
        result.status = std::max(result.status, key.status);
    }
}

} // namespace

trace::Event outsideWriteNote(NodeId member, const std::optional<std::string>& key, EventId after)
{
    auto text = key ? "another client writes " + describe::asWord(*key)
                    : std::string("another client may have changed any key");
    return {.cause = after,
            .node = member,
            .kind = trace::Kind::Note,
            .detail = outsideWriteDetail,
            .tag = key ? tagOfKey(*key) : tagOfAnyKey,
            .payload = node::makePayload(node::Text{describe::asUtf8(text)})};
}

bool isOutsideWrite(const trace::Event& event)
{
    return event.kind == trace::Kind::Note && event.detail == outsideWriteDetail;
}

bool hasOutsideWrite(const trace::Trace& trace, EventId after, EventId last)
{
    bool found = false;
    trace::forEach(trace, EventId(after.value + 1), last, [&](EventId, const trace::Event& event) {
        found = found || isOutsideWrite(event);
    });
    return found;
}

void adjustForOutsideWrites(LinearizabilityResult& result, const History& history,
                            const trace::Trace& trace, EventId last)
{
    if (history.incomplete()) {
        return weighMissingSteps(result, history, trace, last);
    }
    const auto& about = trace.about();
    const auto can = trace::capabilitiesOf(about);
    // Without a scenario, the run's initial data is unknown.
    if (!can.seesStart || (!can.othersMayWrite && about.scenario.empty())) {
        return;
    }
    const auto unwritten = answersWithoutWriter(history, about);
    if (unwritten.empty() && !(can.othersMayWrite && result.status == VerdictStatus::Violated)) {
        return;
    }
    const OtherWriters others(history, trace, last);
    const auto& operations = history.operations();
    result.status = VerdictStatus::Holds;
    for (auto& key : result.keys) {
        const auto answer = unwritten.find(key.key);
        if (answer != unwritten.end()
            && (!key.culprit
                || operations[answer->second].closed <= operations[*key.culprit].closed)) {
            // An existing violation is kept if the only other possible writers are requests that
            // the history omits.
            const bool stays = key.culprit && !can.othersMayWrite;
            key.status =
                others.mayExist && !stays ? VerdictStatus::Suspect : VerdictStatus::Violated;
            if (!stays) {
                key.culprit = answer->second;
                key.outside = OutsideWrite::OfTheValue;
                key.possibleValues.clear();
            }
        } else if (key.culprit && others.mayExplain(operations[*key.culprit])) {
            key.status = VerdictStatus::Suspect;
            key.outside = OutsideWrite::Before;
        }
        result.mergeStatus(key.status);
    }
}

} // namespace lightcone::analysis::checkers

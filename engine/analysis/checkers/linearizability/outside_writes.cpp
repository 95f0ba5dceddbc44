#include "engine/analysis/checkers/linearizability/outside_writes.h"

#include "engine/describe/utf8.h"
#include "engine/describe/words.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/coverage.h"

#include <algorithm>
#include <map>

namespace lightcone::analysis::checkers {
namespace {

/// The detail of the note. Its tag is that of the key, and its cause the event that it follows.
constexpr std::uint8_t outsideWriteDetail = 3;
constexpr std::uint16_t tagOfAnyKey = 0;

/// FNV-1a of its beginning, because messages shorten long keys. Files keep it. Two keys with one
/// tag make a breach suspect, and never the reverse.
std::uint16_t tagOfKey(std::string_view key)
{
    std::uint32_t hash = 2'166'136'261U;
    for (const char each : key.substr(0, 128)) {
        hash = (hash ^ static_cast<unsigned char>(each)) * 16'777'619U;
    }
    return static_cast<std::uint16_t>(hash % 0xFFFFU + 1);
}

/// Whether a text among the parameters has it, as Raft's initial logs do.
bool isInParameters(const describe::Value& parameters, std::string_view value)
{
    if (parameters.exists() && parameters.kind() == describe::ShapeKind::Text) {
        return !parameters.asText().empty() && parameters.asText().find(value) != std::string::npos;
    }
    return parameters.exists()
        && std::ranges::any_of(parameters.children(), [value](const describe::Value& each) {
               return isInParameters(each, value);
           });
}

/// For each key, the first answer with a value that no known client wrote. The history begins with
/// a write for each such value.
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

/// What a trace shows of writers besides the operations of its history.
struct OtherWriters
{
    bool mayExist = false;
    std::map<std::uint16_t, EventId> wroteAfter{}; ///< by the tag of the key; the earliest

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
        // A request of a kind that the history leaves out may write too.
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

/// An answer from before the first missing step stays impossible.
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
    // Without a scenario, nobody knows with which data the run began.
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
            // A breach stays one where the other writers are only requests of another kind.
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

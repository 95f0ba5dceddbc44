#include "engine/real/cluster/recorder/flight_reader.h"

#include "engine/node/catalog.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/real/cluster/mirror/replay_audit.h"
#include "engine/real/cluster/recorder/input_converter.h"
#include "engine/real/cluster/recorder/input_list.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/session/watching/flight_folder.h"
#include "engine/trace/formats/lightcone_file.h"

#include <algorithm>
#include <charconv>
#include <fmt/ranges.h>
#include <tuple>

namespace lightcone::real::cluster {

namespace {

/// The events and states that a part stores. Its trace is nullptr if the part has only inputs.
struct StoredFlight : trace::formats::LoadedTrace
{
    EventId lastState{};

    [[nodiscard]] std::uint64_t events() const { return trace ? trace->size() : 0; }
};

/// A part as far as this build's steps agree with it.
struct RepeatedFlight
{
    mirror::MirroredView view{}; ///< `events` ends before the first difference
    std::uint64_t inputs = 0; ///< the number of inputs that give these events
};

/// The stored states, continued by the repeated states.
class ContinuedStates final : public trace::StateSource
{
public:
    /// `stored` may be nullptr. The states after `lastRepeated` are unknown.
    ContinuedStates(trace::TracePtr trace, std::shared_ptr<const StateSource> stored,
                    EventId lastStored, const mirror::MirroredView& repeated, EventId lastRepeated)
        : m_trace(std::move(trace))
    {
        if (stored) {
            m_sections.push_back({std::move(stored), lastStored});
        }
        m_sections.push_back({std::make_shared<mirror::MirroredStates>(repeated), lastRepeated});
    }

    [[nodiscard]] trace::ClusterState at(EventId event) const override
    {
        event = std::min(event, EventId(m_trace->size()));
        const auto section = std::ranges::lower_bound(m_sections, event, {}, &Section::last);
        auto state =
            section != m_sections.end() ? section->states->at(event) : trace::ClusterState();
        state.event = event;
        state.now = event ? (*m_trace)[event].at : Instant{};
        return state;
    }

    void visit(std::span<const EventId> events,
               const std::function<bool(EventId, const trace::ClusterState&)>& see) const override
    {
        StateSource::visit(visitSections(&StateSource::visit, events, see), see);
    }

    void
    visitFields(std::span<const EventId> events,
                const std::function<bool(EventId, const trace::MemberFields&)>& see) const override
    {
        StateSource::visitFields(visitSections(&StateSource::visitFields, events, see), see);
    }

    void replayChanges(EventId first, EventId last, trace::StateRecorder& recorder) const override
    {
        for (const auto& section : m_sections) {
            if (first.value - 1 <= section.last.value && first.value - 1 <= last.value) {
                section.states->replayChanges(first, std::min(last, section.last), recorder);
                // A source begins with the state before `first`, so skip one more event.
                first = EventId(section.last.value + 2);
            }
        }
    }

private:
    struct Section
    {
        std::shared_ptr<const StateSource> states;
        EventId last;
    };

    /// Visits the events that have a section. Returns the events that remain to be visited.
    template <class Visit, class See>
    std::span<const EventId> visitSections(Visit visit, std::span<const EventId> events,
                                           const See& see) const
    {
        bool wantsMore = true;
        for (auto each = m_sections.begin(); wantsMore && each != m_sections.end(); ++each) {
            const std::span own(events.begin(), std::ranges::upper_bound(events, each->last));
            ((*each->states).*visit)(own, [&](EventId event, const auto& state) {
                return wantsMore = see(event, state);
            });
            events = events.subspan(own.size());
        }
        return events.first(wantsMore ? events.size() : 0);
    }

    trace::TracePtr m_trace;
    std::vector<Section> m_sections;
};

/// Returns true if the events show the same step of the protocol. Ignores what only describes an
/// event, such as the text of a note or who injected a fault, because releases differ in that.
bool haveSameFacts(const trace::Event& a, const trace::Event& b)
{
    const auto factsOf = [](const trace::Event& event) {
        Bytes payload;
        const bool isEffect = event.kind == trace::Kind::Send || event.kind == trace::Kind::Write;
        if (isEffect && event.payload) {
            event.payload->encode(payload);
        }
        return std::tuple(event.kind, event.at, event.node, event.peer, event.cause, event.request,
                          isEffect ? event.detail : 0, std::move(payload));
    };
    return factsOf(a) == factsOf(b);
}

/// Repeats a part that another build has recorded. Each step is compared with the stored events,
/// and beyond those with the later inputs.
RepeatedFlight repeatWhileAgreeing(const scenario::parser::PlanPtr& plan, FlightPart& part,
                                   const StoredFlight& stored, const Progress& progress)
{
    const InputConverter converter(part.head(), *plan->protocol, plan->setup);
    mirror::MirroredRun run(plan);
    mirror::ReplayAudit audit;
    std::vector<std::uint64_t> eventsAfter{0}; // by the number of inputs
    part.forEachInput(progress, [&](mirror::Input& input) {
        const auto before = eventsAfter.back();
        if (before > maxFlightEvents || !converter.convert(input)) {
            return false;
        }
        if (before < stored.events()) {
            run.applyInput(input);
        } else {
            audit.applyInput(input, run);
        }
        const auto after = run.trace()->size();
        for (auto number = before + 1; number <= std::min(after, stored.events()); ++number) {
            if (!haveSameFacts((*run.trace())[EventId(number)], (*stored.trace)[EventId(number)])) {
                return false;
            }
        }
        eventsAfter.push_back(after);
        return !audit.firstDivergence();
    });
    RepeatedFlight repeated{run.view(), audit.firstDivergence().value_or(eventsAfter.size() - 1)};
    repeated.view.events = eventsAfter[repeated.inputs];
    return repeated;
}

std::optional<std::string> damageOfPart(const FlightPart& part, const trace::Trace& trace)
{
    return part.damagedAt().transform([&](std::size_t offset) {
        return fmt::format("the file cannot be read after byte {}, so the run ends with event {}",
                           offset, trace.size());
    });
}

/// Completes a part whose stored events or states end before its inputs do. `plan` is nullptr if
/// this build cannot repeat any step, and the part must then have a stored trace.
session::Recording completeFlight(const scenario::parser::PlanPtr& plan, FlightPart& part,
                                  const StoredFlight& stored, const Progress& progress)
{
    const auto repeated =
        plan ? repeatWhileAgreeing(plan, part, stored, progress) : RepeatedFlight{};
    const EventId lastRepeated(repeated.view.events);
    const bool hasAllEvents = stored.trace && !stored.damage;
    const bool repeatsAll = plan && lastRepeated.value >= stored.events();
    const auto& steps = repeated.view.trace;
    const auto trace =
        repeatsAll && !hasAllEvents ? steps->fork(lastRepeated, steps->about()) : stored.trace;
    const EventId lastStep(trace->size());
    const auto listed = hasAllEvents
        ? 0
        : listInputs(part, repeatsAll ? repeated.inputs : inputsCoveredBy(*trace, part), *trace,
                     progress);
    session::Recording recording{trace, stored.states};
    if (lastRepeated > stored.lastState || repeatsAll) {
        // The listed inputs show the last known states, as the events after any gap do.
        recording.states =
            std::make_shared<ContinuedStates>(trace, stored.states, stored.lastState, repeated.view,
                                              repeatsAll ? EventId(trace->size()) : lastRepeated);
    }
    const auto lastState = std::max(lastRepeated, stored.lastState);
    std::vector<std::string> losses;
    if (lastState < lastStep) {
        losses.push_back(fmt::format("the nodes' states after event {}", lastState.value));
    }
    if (listed > 0) {
        losses.push_back(fmt::format("the effects of the inputs after event {}", lastStep.value));
    }
    recording.damage = damageOfPart(part, *trace);
    if (!losses.empty()) {
        recording.damage =
            fmt::format("{} lacks {}, and this build cannot repeat the nodes' steps there",
                        recording.damage ? *recording.damage + "; the file also" : "the file",
                        fmt::join(losses, " and "));
    }
    return recording;
}

/// Repeats a part that this build has recorded, preceded by `before` if that is not null.
session::Recording repeatOwnFlight(const scenario::parser::PlanPtr& plan, FlightPart* before,
                                   FlightPart& part, const Progress& progress)
{
    mirror::MirroredRun run(plan);
    const auto take = [&](mirror::Input& input) {
        input.at = std::max(input.at, run.world().inputTime());
        run.applyInput(input);
        return run.trace()->size() <= maxFlightEvents;
    };
    if (before != nullptr) {
        // A part that was rebuilt for late inputs overlaps the end of the previous part. So replay
        // the previous part only up to this part's first input.
        auto begins = Instant::max();
        part.forEachInput({}, [&](const mirror::Input& first) {
            begins = first.at;
            return false;
        });
        before->forEachInput({.cancelled = progress.cancelled},
                             [&](auto& input) { return input.at > begins || take(input); });
        if (before->damagedAt() || run.trace()->size() > maxFlightEvents) {
            return repeatOwnFlight(plan, nullptr, part, progress);
        }
    }
    part.forEachInput(progress, take);
    return {.trace = run.trace(),
            .states = std::make_shared<mirror::MirroredStates>(run.view()),
            .damage = run.trace()->size() > maxFlightEvents
                ? fmt::format("the run has more than {} events", maxFlightEvents)
                : damageOfPart(part, *run.trace())};
}

Result<scenario::parser::PlanPtr> planOfFlight(const FlightHead& head)
{
    const auto* protocol = node::findProtocol(head.protocol);
    if (protocol == nullptr) {
        return fail("the nodes run '" + head.protocol + "', which this build does not know");
    }
    const auto parameters = head.parametersFor(protocol->card());
    return parameters ? livePlan(*protocol, *parameters) : parameters.error();
}

/// Returns the previous part, if this build has recorded it and `head` continues it.
std::optional<FlightPart> partBefore(const std::filesystem::path& path, const FlightHead& head)
{
    const auto name = path.filename().string();
    std::uint64_t number = 0;
    std::from_chars(name.data(), name.data() + name.size(), number);
    auto before = FlightPart::open(path.parent_path() / session::flightPartName(number - 1));
    if (!before || before->head().release.empty()) {
        return std::nullopt;
    }
    auto continued = before->head();
    continued.continues = true;
    return continued.encode() == head.encode() ? std::optional(std::move(*before)) : std::nullopt;
}

Result<session::Recording> readFlight(const std::filesystem::path& path, const Progress& progress)
{
    auto part = FlightPart::open(path);
    if (!part) {
        return part.error();
    }
    const auto plan = planOfFlight(part->head());
    const bool isOwn = plan && part->head().isOfThisBuild(*(*plan)->protocol, *(*plan)->setup);
    if (auto before = isOwn ? partBefore(path, part->head()) : std::nullopt) {
        return repeatOwnFlight(*plan, &*before, *part, progress);
    }
    StoredFlight stored;
    // Decoding large states is slower than repeating the steps.
    if (auto transcript = part->transcript(); !isOwn || !transcript.hasLargeStates) {
        if (auto read = trace::formats::readLightcone(std::move(transcript.file), path.string(),
                                                      progress)) {
            stored = {std::move(*read)};
            stored.lastState = std::min(transcript.lastState, EventId(stored.events()));
        }
    }
    if (stored.trace && !stored.damage && stored.lastState.value == stored.events()) {
        return session::Recording{stored.trace, stored.states};
    }
    if (isOwn) {
        return repeatOwnFlight(*plan, nullptr, *part, progress);
    }
    if (!plan && !stored.trace) {
        return Error{
            plan.error().message
                + ": open it with the release that recorded it, and save it as a .lightcone file",
            path.string()};
    }
    return completeFlight(plan ? *plan : nullptr, *part, stored, progress);
}

} // namespace

Result<session::Recording> openFlight(const std::filesystem::path& path, const Progress& progress)
{
    auto recording = readFlight(path, progress);
    return progress.cancelled() ? fail("cancelled") : std::move(recording);
}

} // namespace lightcone::real::cluster

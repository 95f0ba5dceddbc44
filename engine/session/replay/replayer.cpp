#include "engine/session/replay/replayer.h"

#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/node_mapping.h"

#include <algorithm>
#include <map>
#include <utility>

namespace lightcone::session {
namespace {

class ActReplayer
{
public:
    ActReplayer(const trace::RunInfo& original, ReplayedRun& replay, const ReplayOptions& options,
                const Progress& progress)
        : m_original(original)
        , m_replay(replay)
        , m_options(options)
        , m_progress(progress)
        , m_nodes(options.rotatedNodes, options.seed)
    {
    }

    Result<std::vector<SkippedAct>> replay(std::span<const PastAct> acts)
    {
        std::vector<SkippedAct> skipped;
        for (const auto& past : acts) {
            auto done = approach(past.at, past.position);
            if (done && reseedsAtFirstAct() && &past == acts.data()) {
                done = intervene(faults::actions::Reseed{m_options.seed});
            }
            if (!done) {
                return done.error();
            }
            if (isOmitted(past)) {
                recordAbsence(past);
            } else if (done = perform(past); !done) {
                if (m_options.impossibleActs == ImpossibleActPolicy::Fail && !past.isRepair) {
                    return done.error();
                }
                recordAbsence(past);
                skipped.push_back({past.event, past.at, toText(past.pinned), done.error().message});
            }
        }
        if (const auto done = approach(m_options.end, m_options.endPosition); !done) {
            return done.error();
        }
        return skipped;
    }

private:
    /// A fault as the replay has injected it.
    struct ReplayedFault
    {
        EventId start;
        faults::actions::Act act;
    };

    [[nodiscard]] const ScenarioRunner& run() const { return m_replay.run(); }

    [[nodiscard]] bool reseedsAtFirstAct() const
    {
        return m_options.seeds == SeedPolicy::ReseedAtFirstAct && m_options.seed != 0;
    }

    /// Advances the replay to the time `at`. If `position` is set, also executes the steps at that
    /// time up to this position.
    Result<void> approach(Instant at, std::optional<std::uint64_t> position)
    {
        constexpr std::uint64_t stepsBetweenReports = 1024;
        const auto output = m_replay.output();
        const auto isBeforePosition = [&] {
            return !position || run().simulation().isRestartingRegion()
                || positionInInstant(*output.history, run().last(), at, m_options.positions)
                < *position;
        };
        for (auto next = run().nextAt(output);
             next && (*next < at || (*next == at && isBeforePosition()));
             next = run().nextAt(output)) {
            if (m_steps++ % stepsBetweenReports == 0) {
                m_progress.report(
                    static_cast<double>(run().now().time_since_epoch().count())
                    / static_cast<double>(m_options.end.time_since_epoch().count() + 1));
                if (m_progress.cancelled()) {
                    return fail("cancelled");
                }
            }
            if (auto done = m_replay.advance(); !done) {
                return done;
            }
        }
        m_replay.waitUntil(std::max(at, run().now()));
        return {};
    }

    [[nodiscard]] bool isOmitted(const PastAct& past) const
    {
        return m_options.omitted.contains(past.event) || m_options.omitted.contains(past.occurrence)
            || (past.endsOnlyItsFault() && m_absent.contains(past.endedFaults.front().start))
            || (reseedsAtFirstAct()
                && std::holds_alternative<faults::actions::Reseed>(past.written));
    }

    void recordAbsence(const PastAct& past)
    {
        m_absent.insert(past.event);
        if (std::holds_alternative<faults::actions::AddRule>(past.written)) {
            m_absentRules.push_back(past.rule);
        }
    }

    /// Repeats the act in the replay. If the act no longer applies, returns the reason as an error
    /// and changes nothing.
    Result<void> perform(const PastAct& past)
    {
        auto act =
            past.endsOnlyItsFault() ? endingOf(past.endedFaults.front()) : counterpartOf(past);
        if (!act) {
            return act.error();
        }
        if (m_options.impossibleActs == ImpossibleActPolicy::Skip && past.disturbs
            && past.hadEffect) {
            const auto action = scenario::parser::actionOf(
                *act, {&run().plan(), &run().cluster(), &run().simulation()});
            if (action && !hasEffect(*action, run().simulation())) {
                return fail(noEffect);
            }
        }
        const EventId event(run().last().value + 1);
        auto done = intervene(*act);
        if (done && past.occurrence == past.event) {
            m_faults.emplace(past.event, ReplayedFault{event, std::move(*act)});
        }
        return done;
    }

    Result<void> intervene(const faults::actions::Act& act)
    {
        auto line = scenario::parser::planLine(run().plan(), {.statement = act});
        return line ? m_replay.intervene(std::move(*line)) : line.error();
    }

    /// Returns an act that ends only this fault in the replay. The recorded repair could end the
    /// wrong fault or too many faults, because faults may overlap differently than in the original
    /// run.
    [[nodiscard]] Result<faults::actions::Act> endingOf(const EndedFault& ended) const
    {
        const auto found = m_faults.find(ended.start);
        const auto fault =
            found != m_faults.end() ? found->second : ReplayedFault{ended.start, ended.act};
        auto ending = run().simulation().activeFaults().ledger().endingOf(fault.act, fault.start);
        if (!ending) {
            return fail(noEffect);
        }
        return std::move(*ending);
    }

    /// Translates a recorded act for the replay, by adapting its nodes, message, rule or seed.
    Result<faults::actions::Act> counterpartOf(const PastAct& past)
    {
        auto act = past.pinned;
        if (m_options.targets == TargetPolicy::SameRoles) {
            act = m_nodes.apply(past,
                                std::holds_alternative<faults::actions::Request>(act)
                                    ? past.written
                                    : withLargestGroupUnnamed(act, m_original),
                                run());
        }
        if (auto* onMessage = std::get_if<faults::actions::MessageAction>(&act)) {
            onMessage->message =
                messageLike(past.message, run().simulation(), *m_replay.output().history);
            if (!onMessage->message) {
                return fail("no such message is in flight");
            }
        } else if (auto* remove = std::get_if<faults::actions::RemoveRule>(&act);
                   remove != nullptr && past.rule != 0) {
            const auto& rules = run().simulation().network().rules();
            const auto earlier =
                std::ranges::lower_bound(m_absentRules, past.rule) - m_absentRules.begin();
            const auto id = past.rule - static_cast<std::uint32_t>(earlier);
            const auto rule =
                std::ranges::find(rules, id, &faults::network::Network::ActiveRule::id);
            if (std::ranges::binary_search(m_absentRules, past.rule) || rule == rules.end()) {
                return fail("there is no such message rule");
            }
            remove->name =
                rule->name == remove->name ? rule->name : std::to_string(rule - rules.begin() + 1);
        } else if (auto* reseed = std::get_if<faults::actions::Reseed>(&act)) {
            reseed->seed += m_options.seed;
        }
        return act;
    }

    static constexpr const char* noEffect = "the action would have no effect";

    const trace::RunInfo& m_original;
    ReplayedRun& m_replay;
    const ReplayOptions& m_options;
    const Progress& m_progress;
    NodeMapping m_nodes;
    std::uint64_t m_steps = 0;
    /// The injected faults, keyed by their start events in the original run.
    std::map<EventId, ReplayedFault> m_faults;
    std::set<EventId> m_absent; ///< the acts that were omitted or skipped
    /// The sorted ids, in the original run, of the message rules that the replay has not added.
    std::vector<std::uint32_t> m_absentRules;
};

} // namespace

Result<std::vector<SkippedAct>> replayActs(std::span<const PastAct> acts,
                                           const trace::RunInfo& original, ReplayedRun& replay,
                                           const ReplayOptions& options, const Progress& progress)
{
    return ActReplayer(original, replay, options, progress).replay(acts);
}

} // namespace lightcone::session

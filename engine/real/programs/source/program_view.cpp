#include "engine/real/programs/source/program_source.h"
#include "engine/real/support/hosting/saving.h"
#include "engine/session/line_results.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {
namespace {

/// Returns the checks to display. The workload's rules are checked only at the end of the run.
/// Until then, only the rule about the programs' output has a result.
std::vector<analysis::checkers::Check> checksOfPrograms(const trace::Trace& trace, EventId last,
                                                        bool over)
{
    if (over) {
        return analysis::checkers::checksOf(trace);
    }
    std::vector<analysis::checkers::Check> checks;
    for (const auto& card : trace.about().card.invariants) {
        const auto verdict = analysis::checkers::Verdict::holds(
            card.name == programRule ? last.value : 0, "checked at the end of the run");
        checks.push_back({card, verdict, {}, verdict.isVacuous()});
    }
    return checks;
}

struct ProgramView final : session::SourceView
{
    std::shared_ptr<const ProgramSettings> settings;
    std::shared_ptr<const trace::LoggedStates> ownStates;
    std::vector<PerformedAct> acts;
    bool hasActs = false;
    bool over = false;
    std::vector<trace::Life> lives; ///< empty while the branch has no processes

    [[nodiscard]] Result<ScenarioCommand> orderOf(std::string_view line) const
    {
        const auto statement = support::hosting::parseUserCommand(line);
        return statement ? programs::scenarioCommandOf(*statement, *settings, trace->about())
                         : statement.error();
    }

    [[nodiscard]] Result<std::string> normalizeAct(std::string_view line) const override
    {
        if (const auto order = orderOf(line); !order) {
            return order.error();
        }
        return {boost::system::in_place_value, toText(*support::hosting::parseUserCommand(line))};
    }

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        const auto order = orderOf(line);
        if (!order) {
            return order.error().message;
        }
        const auto* action = std::get_if<sim::Action>(&*order);
        if (action == nullptr) {
            return std::nullopt;
        }
        bool known = true; // becomes false if a query selects the node
        const auto nameOf = [this](NodeId node) {
            return settings->workloadSettings.names.nameOf(node);
        };
        const auto why = support::hosting::whyInvalidInNodeState(*action, nameOf, [&](NodeId node) {
            known = node && node.value <= lives.size();
            return known ? lives[node.value - 1] : trace::Life::Up;
        });
        return known ? why : std::nullopt;
    }

    /// Returns a scenario that injects the same faults at the same times. The programs may still
    /// behave differently when it is run.
    [[nodiscard]] Result<std::string> scenario() const override
    {
        auto scenario = settings->scenario;
        std::erase_if(scenario.cluster.settings,
                      [](const scenario::parser::Setting& each) { return each.key == "folder"; });
        scenario.cluster.settings.push_back({"folder", settings->program.folder.string()});
        if (!hasActs && !scenario.text.empty()) {
            return Result<std::string>(boost::system::in_place_value, textOf(scenario, true));
        }
        auto text =
            fmt::format("# {}\n{}\n", scenario.title.empty() ? "My own nodes" : scenario.title,
                        toText(scenario.cluster));
        for (const auto& performed : acts) {
            const auto* act = std::get_if<scenario::parser::Act>(&performed.statement);
            if (act != nullptr && std::holds_alternative<scenario::parser::MessageAction>(*act)) {
                return fail("a scenario cannot repeat '" + toText(*act)
                            + "', because the messages of programs are numbered differently in "
                              "each run: save the trace instead");
            }
            text += fmt::format(
                "at {} {}\n",
                toScenarioText(std::chrono::floor<std::chrono::milliseconds>(performed.at)),
                toText(performed.statement));
        }
        text += scenario.lines.empty() ? "" : "\n# The lines of the scenario that was opened:\n";
        for (const auto& line : scenario.lines) {
            text += "# " + toText(line) + "\n";
        }
        return Result<std::string>(boost::system::in_place_value, std::move(text));
    }

    [[nodiscard]] Result<void> save(const std::string& path,
                                    const Progress& progress) const override
    {
        return support::hosting::save(*ownStates, last, path,
                                      over ? std::vector<analysis::checkers::Check>()
                                           : checksOfPrograms(*trace, last, false),
                                      progress);
    }
};

} // namespace

session::SourceViewPtr ProgramSource::view(const session::Playback*)
{
    auto view = std::make_shared<ProgramView>();
    view->trace = m_past.states->trace();
    view->states = view->ownStates = m_past.states;
    view->last = m_past.last;
    view->now = m_past.now;
    view->settings = m_programs->settings;
    view->acts = m_past.performed;
    view->over = m_past.result != nullptr;
    view->hasActs = !m_past.acts.empty();
    if (hasPrograms()) {
        const auto& cluster = host().programRun().cluster();
        for (const auto node : cluster.nodes()) {
            view->lives.push_back(cluster.lifeOf(node));
        }
    }
    return view;
}

/// Returns the status to display. `snapshot` must already contain the playback's status.
session::Status ProgramSource::status(const session::Snapshot& snapshot) const
{
    using Kind = session::Status::Kind;
    using Phase = ProgramRun::Phase;
    if (const auto& result = m_past.result) {
        return {result->passed()              ? Kind::Passed
                    : m_past.differed         ? Kind::FailedAfterReplay
                    : result->problem.empty() ? Kind::Failed
                                              : Kind::EndedEarly};
    }
    if (const auto& repetition = m_programs->replay) {
        return {Kind::Replaying, {}, static_cast<std::uint64_t>(repetition->percent())};
    }
    if (snapshot.status.kind == Kind::Stopped) {
        return snapshot.status;
    }
    if (!snapshot.running) {
        return {m_programs->manual ? Kind::Manual : Kind::Paused};
    }
    const auto phase = hasPrograms() ? host().programRun().phase() : Phase::Starting;
    return {phase == Phase::Starting         ? Kind::WaitingForInit
                : phase == Phase::Requesting ? Kind::Running
                                             : Kind::WaitingForAgreement};
}

void ProgramSource::fillSnapshot(session::Snapshot& snapshot) const
{
    snapshot.status = status(snapshot);
    snapshot.running = snapshot.running || m_programs->replay;
    snapshot.finished = m_past.result != nullptr;
    snapshot.pace.kind =
        m_programs->manual ? session::Pace::Kind::Manual : session::Pace::Kind::Scaled;
    snapshot.checks = checksOfPrograms(*m_past.states->trace(), m_past.last, snapshot.finished);
    session::addLineResults(m_past.lines, m_past.remarks, m_past.last, snapshot);
}

} // namespace lightcone::real::programs

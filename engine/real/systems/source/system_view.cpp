#include "engine/real/support/hosting/acts.h"
#include "engine/real/support/hosting/saving.h"
#include "engine/real/systems/source/system_source.h"
#include "engine/session/line_results.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {
namespace {

/// Returns the checks as of `head`. A check without a recorded verdict takes the live checker's
/// verdict, unless that verdict is a violation or refers to an event after `head`.
std::vector<analysis::checkers::Check>
checksUpTo(EventId head, const analysis::checkers::RecordedChecks& recorded,
           const RunReport& report)
{
    auto checks = recorded.checks();
    for (std::size_t i = 0; i < checks.size(); ++i) {
        if (!checks[i].recorded) {
            const auto& verdict = report.verdicts[i];
            checks[i].verdict = verdict.isViolated() || verdict.event > head
                ? analysis::checkers::Verdict()
                : verdict;
            checks[i].pending =
                checks[i].verdict.status() == analysis::checkers::VerdictStatus::NotChecked;
        }
    }
    return checks;
}

struct SystemView final : session::SourceView
{
    PlanPtr real;
    std::shared_ptr<const RunReport> report;

    [[nodiscard]] Result<std::string> normalizeAct(std::string_view line) const override
    {
        const auto statement = support::hosting::parseUserCommand(line);
        if (!statement) {
            return statement.error();
        }
        if (const auto* act = std::get_if<scenario::parser::Act>(&*statement)) {
            if (const auto action = actionOf(*act, *real); !action) {
                return action.error();
            }
        } else if (!std::holds_alternative<scenario::parser::Stop>(*statement)) {
            return fail("only actions on the cluster can be performed manually, not '"
                        + toText(*statement) + "'");
        }
        return {boost::system::in_place_value, toText(*statement)};
    }

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        if (const auto name = normalizeAct(line); !name || report->over) {
            return name ? "the cluster has ended" : name.error().message;
        }
        const auto statement = support::hosting::parseUserCommand(line);
        const auto* act = std::get_if<scenario::parser::Act>(&*statement);
        if (act == nullptr) {
            return std::nullopt;
        }
        if (!report->began) {
            return "the cluster is not ready yet";
        }
        bool known = true; // becomes false if a role or a query selects the node
        const auto why = support::hosting::whyInvalidInNodeState(
            *actionOf(*act, *real), [this](NodeId node) { return trace->about().nameOf(node); },
            [&](NodeId node) {
                known = static_cast<bool>(node);
                return known ? report->members[node.value - 1].life : trace::Life::Up;
            });
        return known ? why : std::nullopt;
    }

    /// Returns the scenario that was opened. After manual actions, returns a generated scenario
    /// that has all actions at their times instead.
    [[nodiscard]] Result<std::string> scenario() const override
    {
        auto opened = real->bound->scenario;
        if (!acted && !opened.text.empty()) {
            return {boost::system::in_place_value, textOf(opened, true)};
        }
        std::erase_if(opened.cluster.settings, [&](const scenario::parser::Setting& each) {
            return acted && each.key == "faults";
        });
        auto text = fmt::format("# {}\n{}\n",
                                opened.title.empty() ? trace->about().card.title : opened.title,
                                toText(opened.cluster));
        for (const auto& performed : acted ? report->acts : decltype(report->acts)()) {
            const auto at = std::chrono::floor<std::chrono::milliseconds>(performed.at);
            text += fmt::format("at {} {}\n", toScenarioText(at), performed.line);
        }
        return {boost::system::in_place_value, std::move(text)};
    }

    [[nodiscard]] Result<void> save(const std::string& path,
                                    const Progress& progress) const override
    {
        analysis::checkers::RecordedChecks checks(real->bound->about);
        checks.readEvents(*trace, recorded);
        return support::hosting::save(*report->states, recorded, path,
                                      checksUpTo(recorded, checks, *report), progress);
    }

    bool acted = false;
    EventId recorded{}; ///< the last event, whether or not it is shown
};

session::LiveNode liveNodeOfSystem(const node::Member& member, const RunReport& report)
{
    using State = session::LiveNode::State;
    const auto& known = report.members[member.id.value - 1];
    session::LiveNode node{member.id, member.name,
                           known.address.port != 0 ? known.address.text() : ""};
    node.connectCommand = report.over ? "" : known.connectCommand;
    if (report.over || known.life == trace::Life::Crashed) {
        node.state = State::Ended;
        node.why = "its process has ended";
    } else if (known.ready) {
        node.state = known.pollError.empty() ? State::Connected : State::Silent;
        node.why = known.pollError;
    }
    return node;
}

} // namespace

session::SourceViewPtr SystemSource::view(const session::Playback*)
{
    auto view = std::make_shared<SystemView>();
    view->trace = trace();
    view->states = m_known.report->states;
    view->last = m_head;
    view->now = m_now;
    view->real = m_plan;
    view->report = m_known.report;
    view->acted = m_acted;
    view->recorded = m_known.last;
    for (const auto& member : trace()->about().members) {
        view->nodes.push_back(liveNodeOfSystem(member, *m_known.report));
    }
    return view;
}

std::vector<analysis::checkers::Check> SystemSource::checks() const
{
    return checksUpTo(m_head, m_checks, *m_known.report);
}

/// Returns the status to display. `snapshot` must already contain the playback's status.
session::Status SystemSource::status(const session::Snapshot& snapshot) const
{
    using Kind = session::Status::Kind;
    const auto& report = *m_known.report;
    if (snapshot.finished) {
        return report.problem.empty()
            ? session::Status{report.passed() ? Kind::Over : Kind::OverWithFailure}
            : session::Status{Kind::Stopped, report.problem};
    }
    if (m_follows) {
        return {Kind::Following};
    }
    const auto kind = snapshot.status.kind;
    const bool stands = !report.over && (kind == Kind::Paused || kind == Kind::Ready);
    return stands ? session::Status{Kind::PausedWhileRecording} : snapshot.status;
}

void SystemSource::fillSnapshot(session::Snapshot& snapshot) const
{
    const auto& report = *m_known.report;
    snapshot.finished = report.over && m_head == m_known.last;
    snapshot.running = snapshot.running || m_follows;
    snapshot.status = status(snapshot);
    snapshot.checks = checks();
    snapshot.output = report.output;
    session::addLineResults(report.lines, report.remarks, m_head, snapshot);
    if (const auto unknown = report.traffic.unknownBytes; unknown > 0) {
        snapshot.warnings.push_back({0, {}, unknownBytesText(unknown)});
    }
}

} // namespace lightcone::real::systems

#include "engine/hosting/source/system_source.h"
#include "engine/hosting/world/orders.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

struct SystemView final : SourceView
{
    hosting::systems::PlanPtr real;
    std::shared_ptr<const hosting::systems::Report> report;

    [[nodiscard]] Result<std::string> read(std::string_view line) const override
    {
        const auto statement = hosting::readOrder(line);
        if (!statement) {
            return statement.error();
        }
        if (const auto* act = std::get_if<scenario::Act>(&*statement)) {
            if (const auto action = hosting::systems::actionOf(*act, *real); !action) {
                return action.error();
            }
        } else if (!std::holds_alternative<scenario::Stop>(*statement)) {
            return fail("only actions on the cluster can be done by hand, not '"
                        + toText(*statement) + "'");
        }
        return {boost::system::in_place_value, toText(*statement)};
    }

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        if (const auto name = read(line); !name || report->over) {
            return name ? "the cluster has ended" : name.error().message;
        }
        const auto statement = hosting::readOrder(line);
        const auto* act = std::get_if<scenario::Act>(&*statement);
        if (act == nullptr) {
            return std::nullopt;
        }
        if (!report->began) {
            return "the cluster is not ready yet";
        }
        bool known = true; // not if a role or a query selects the node
        const auto why = hosting::whyNotInLife(
            *hosting::systems::actionOf(*act, *real),
            [this](NodeId node) { return trace->about().nameOf(node); },
            [&](NodeId node) {
                known = static_cast<bool>(node);
                return known ? report->members[node.value - 1].life : trace::Life::Up;
            });
        return known ? why : std::nullopt;
    }

    /// The scenario that was opened or, after acts by hand, one with all acts at their times.
    [[nodiscard]] Result<std::string> scenario() const override
    {
        auto opened = real->bound->scenario;
        if (!acted && !opened.text.empty()) {
            return {boost::system::in_place_value, textOf(opened, true)};
        }
        std::erase_if(opened.cluster.settings,
                      [&](const scenario::Setting& each) { return acted && each.key == "faults"; });
        auto text = fmt::format("# {}\n{}\n",
                                opened.title.empty() ? trace->about().card.title : opened.title,
                                toText(opened.cluster));
        for (const auto& deed : acted ? report->deeds : decltype(report->deeds)()) {
            const auto at = std::chrono::floor<std::chrono::milliseconds>(deed.at);
            text += fmt::format("at {} {}\n", toScenarioText(at), deed.line);
        }
        return {boost::system::in_place_value, std::move(text)};
    }

    bool acted = false;
};

LiveNode liveNodeOfSystem(const node::Member& member, const hosting::systems::Report& report)
{
    using State = LiveNode::State;
    const auto& known = report.members[member.id.value - 1];
    LiveNode node{member.id, member.name, known.address.port != 0 ? known.address.text() : ""};
    if (report.over || known.life == trace::Life::Crashed) {
        node.state = State::Ended;
        node.why = "its process has ended";
    } else if (known.ready) {
        node.state = known.silence.empty() ? State::Connected : State::Silent;
        node.why = known.silence;
    }
    return node;
}

} // namespace

SourceViewPtr SystemSource::view(const Playback*)
{
    auto view = std::make_shared<SystemView>();
    view->trace = trace();
    view->states = m_known.report->states;
    view->last = m_head;
    view->now = m_now;
    view->answers = m_answers;
    view->real = m_plan;
    view->report = m_known.report;
    view->acted = m_acted;
    for (const auto& member : trace()->about().members) {
        view->nodes.push_back(liveNodeOfSystem(member, *m_known.report));
    }
    return view;
}

/// As far as the run is shown. Nothing for an act that was done.
std::optional<LineResult> SystemSource::resultOf(std::size_t place) const
{
    using Is = hosting::LineOutcome::Is;
    using State = LineResult::State;
    const auto& outcome = m_known.report->lines[place];
    const auto& planned = m_plan->bound->lines[place];
    const auto is = outcome.at <= m_head ? outcome.is : Is::Ahead;
    const auto* say = std::get_if<scenario::Say>(&planned.line.statement);
    const auto* ask = std::get_if<scenario::Ask>(&planned.line.statement);
    LineResult result{outcome.line, outcome.text};
    result.how = is == Is::Failed ? outcome.why : "";
    if (say == nullptr && ask == nullptr) {
        result.at = is == Is::Ahead ? EventId{} : outcome.at;
        result.state = is == Is::Failed ? State::Failed
            : is == Is::Held            ? State::Held
                                        : State::Ahead;
        return outcome.expects || is == Is::Failed ? std::optional(result) : std::nullopt;
    }
    result.text = say != nullptr ? say->text : ask->text;
    result.kind = say != nullptr ? LineResult::Kind::Say : LineResult::Kind::Ask;
    if (const auto text = m_known.report->texts.find(place);
        text != m_known.report->texts.end() && text->second.at <= m_head) {
        result.at = text->second.at;
        result.about = text->second.about;
        result.state = State::Told;
    }
    if (ask == nullptr) {
        return result;
    }
    result.choices = ask->choices;
    result.answer = ask->answer;
    result.because = ask->because.value_or("");
    result.judged = ask->when.has_value();
    result.covered = planned.query ? planned.query->stateFields() : std::vector<std::string>();
    result.decidedAt = result.judged && is == Is::Done ? outcome.at : EventId{};
    if (const auto given = m_answers.find(place); given != m_answers.end()) {
        result.given = given->second;
    }
    if (is == Is::Failed) {
        result.state = State::Failed;
    } else if (result.at && (!result.given || is == Is::Ahead)) {
        result.state = State::Waiting;
    } else if (result.at && result.answer) {
        result.state = result.given == result.answer ? State::Held : State::Failed;
    }
    return result;
}

/// snapshot: with what the playback says.
Status SystemSource::status(const Snapshot& snapshot) const
{
    using Kind = Status::Kind;
    const auto& report = *m_known.report;
    if (snapshot.finished) {
        return report.problem.empty() ? Status{report.good() ? Kind::Over : Kind::OverWithFailure}
                                      : Status{Kind::Stopped, report.problem};
    }
    if (m_follows) {
        return {Kind::Following};
    }
    const auto kind = snapshot.status.kind;
    const bool stands = !report.over && (kind == Kind::Paused || kind == Kind::Ready);
    return stands ? Status{Kind::PausedWhileRecording} : snapshot.status;
}

void SystemSource::describe(Snapshot& snapshot) const
{
    const auto& report = *m_known.report;
    snapshot.finished = report.over && m_head == m_known.last;
    snapshot.running = snapshot.running || m_follows;
    snapshot.status = status(snapshot);
    snapshot.checks = m_checks;
    for (std::size_t i = 0; i < m_checks.size(); ++i) {
        // It holds only where something has put it to the test.
        const auto standing = report.findings[i].standing;
        snapshot.checks[i].pending = !report.over
            && (standing == rules::Standing::NotJudged || standing == rules::Standing::Suspect);
    }
    for (std::size_t place = 0; place < report.lines.size(); ++place) {
        if (auto result = resultOf(place)) {
            snapshot.lessons.push_back(std::move(*result));
        }
    }
    if (const auto place = asked()) {
        const auto& line = m_plan->bound->lines[*place].line;
        const auto& ask = std::get<scenario::Ask>(line.statement);
        snapshot.question = Question{line.place.line, ask.text, ask.choices};
    }
    if (const auto unknown = report.traffic.unknownBytes; unknown > 0) {
        snapshot.remarks.push_back({0, {}, hosting::systems::unknownBytesText(unknown)});
    }
}

} // namespace lightcone::session

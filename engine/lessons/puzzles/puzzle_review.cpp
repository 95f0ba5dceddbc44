#include "engine/lessons/puzzles/puzzle_review.h"

#include "engine/core/ascii.h"
#include "engine/describe/utf8.h"
#include "engine/lessons/attempt_formatter.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/sentence.h"
#include "engine/scenario/parser/bug_settings.h"
#include "engine/session/stepping/choice_names.h"
#include "engine/session/stepping/step_summary.h"
#include "engine/trace/event_text.h"
#include "engine/trace/marks.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace lightcone::lessons {
namespace {

std::string shortenedValue(const std::string& text)
{
    constexpr std::size_t maxLength = 48;
    return text.size() > maxLength ? std::string(describe::utf8Prefix(text, maxLength)) + "…"
                                   : text;
}

class PuzzleReviewBuilder
{
public:
    PuzzleReviewBuilder(const PuzzleComparison& comparison, const render::Vocabulary& vocabulary)
        : m_comparison(comparison)
        , m_vocabulary(vocabulary)
    {
    }

    PuzzleReview build() &&
    {
        m_review.runNames = {sentence("Your run, with the bug"), sentence("The correct protocol")};
        m_review.verdict = sentence(m_comparison.reachesGoalWithoutBug
                                        ? "Your choices also reach the goal without the bug."
                                        : "Without the bug, your choices do not reach the goal.");
        for (const auto& choice : m_comparison.choices) {
            m_review.choices.push_back(rowOf(choice));
        }
        if (const auto& rule = m_comparison.rule) {
            m_review.rule = m_vocabulary.translate(rule->text);
            m_review.purposeOfRule = m_vocabulary.translate(rule->purpose);
        }
        addBugFinding();
        if (const auto index = m_comparison.firstDifference) {
            addFinding(m_comparison.choices[*index].isImpossible()
                           ? "The first impossible choice"
                           : "The first choice with another outcome",
                       *index);
        }
        return std::move(m_review);
    }

private:
    using ComparedChoice = PuzzleComparison::ComparedChoice;

    [[nodiscard]] std::string sentence(std::string_view pattern,
                                       std::initializer_list<std::string_view> values = {}) const
    {
        return translateAndFill(m_vocabulary, pattern, values);
    }

    [[nodiscard]] const trace::Trace& traceOf(std::size_t side) const
    {
        return *m_comparison.runs.at(side).trace;
    }

    [[nodiscard]] session::StepHeadline latestStepAt(std::size_t side, EventId last) const
    {
        return session::latestHeadline(
            {traceOf(side), m_comparison.runs.at(side).states.get(), last, m_vocabulary});
    }

    [[nodiscard]] std::string headlineAt(std::size_t side, EventId last) const
    {
        return latestStepAt(side, last).title;
    }

    /// Adds the note of the latest step if that step follows no named rule. The headline of such a
    /// step shows only the trigger, and the note says what the step did.
    void addNoteOfUnnamedStep(std::vector<std::string>& lines, std::size_t side, EventId last) const
    {
        const auto& trace = traceOf(side);
        const auto step = latestStepAt(side, last);
        if (!step.event || !step.rule.empty() || !isStep(trace[step.event])) {
            return;
        }
        for (auto id = step.event; id <= last; ++id.value) {
            if (const auto& event = trace[id];
                event.kind == trace::Kind::Note && event.cause == step.event) {
                lines.push_back(render::noteWithNodeName(trace.about(), event.node, textOf(event),
                                                         m_vocabulary.translate(textOf(event))));
                return;
            }
        }
    }

    [[nodiscard]] std::string whyImpossible(const ComparedChoice& choice) const
    {
        const auto act = faults::actions::parseAct(choice.namedChoice);
        if (act && std::holds_alternative<faults::actions::MessageAction>(*act)) {
            return sentence("Impossible: no such message is in flight");
        }
        return sentence(session::finishesSync(choice.namedChoice)
                            ? "Impossible: the disk has nothing to sync"
                            : act && std::holds_alternative<faults::actions::TimerAction>(*act)
                            ? "Impossible: the timer is not set"
                            : "Impossible in this run");
    }

    /// Formats up to two state fields that differ between the runs. Plain values come first,
    /// because they are more informative than whole records.
    [[nodiscard]] std::string valuesOf(const ComparedChoice& choice, std::size_t side) const
    {
        constexpr std::size_t maxValues = 2;
        auto changes = choice.otherValues;
        std::ranges::stable_sort(changes, {}, [](const describe::Change& change) {
            return std::pair(!change.before.exists() || !change.after.exists(),
                             std::ranges::count(change.path, '.'));
        });
        changes.resize(std::min(changes.size(), maxValues));
        std::vector<std::string> values;
        for (const auto& change : changes) {
            const auto& value = side == PuzzleComparison::withBug ? change.before : change.after;
            const auto text = value.exists()
                ? render::valueDisplayText(value, traceOf(side).about(), m_vocabulary)
                : std::string();
            values.push_back(
                change.path + " = "
                + (text.empty() ? m_vocabulary.translate("none") : shortenedValue(text)));
        }
        return sentence("State: {values}", {fmt::to_string(fmt::join(values, "; "))});
    }

    /// Returns true if the events end with a forced write that no sync has covered.
    [[nodiscard]] bool waitsForDisk(std::size_t side, EventId first, EventId last) const
    {
        bool waits = false;
        for (auto id = first; id <= last; ++id.value) {
            const auto& event = traceOf(side)[id];
            const bool forces = event.kind == trace::Kind::Write
                && event.detail != static_cast<std::uint8_t>(node::Sync::Lazy);
            waits = forces || (waits && event.kind != trace::Kind::Sync);
        }
        return waits;
    }

    [[nodiscard]] std::vector<std::string> outcomeOf(const ComparedChoice& choice,
                                                     std::size_t side) const
    {
        const auto [act, last] = choice.events.at(side);
        if (!act) {
            return {whyImpossible(choice)};
        }
        std::vector<std::string> lines{headlineAt(side, last)};
        if (choice.hasOtherOutcome()) {
            addNoteOfUnnamedStep(lines, side, last);
        }
        if (choice.sendsOtherMessages) {
            const auto sends = session::sentMessagesOf(traceOf(side), act, last, m_vocabulary);
            lines.push_back(
                sends.empty() ? sentence(waitsForDisk(side, act, last)
                                             ? "No message is sent while the disk sync is pending."
                                             : "No message is sent.")
                              : render::fillNumbered(m_vocabulary.translate("Sends: {1}"),
                                                     {fmt::to_string(fmt::join(sends, "; "))}));
        }
        if (!choice.otherValues.empty()) {
            lines.push_back(valuesOf(choice, side));
        }
        return lines;
    }

    [[nodiscard]] PuzzleReview::ChoiceRow rowOf(const ComparedChoice& choice) const
    {
        const auto& own = traceOf(PuzzleComparison::withBug);
        const auto line = textOf(own[choice.events[PuzzleComparison::withBug].act]);
        return {session::nameOfPuzzleChoice(own, line, m_vocabulary),
                choice.isImpossible()          ? sentence("impossible without the bug")
                    : choice.hasOtherOutcome() ? sentence("another outcome")
                                               : std::string(),
                {{choice.events[0].last, choice.events[1].last},
                 {outcomeOf(choice, 0), outcomeOf(choice, 1)}}};
    }

    void addFinding(std::string_view heading, std::size_t index)
    {
        const auto& row = m_review.choices[index];
        m_review.findings.push_back(
            {sentence(heading),
             sentence("Choice {number}: {choice}", {std::to_string(index + 1), row.name}), index,
             row.moment});
    }

    /// Describes the disk writes of the step in which the bug acts. Many bugs begin with a write,
    /// which the player cannot otherwise see.
    [[nodiscard]] std::vector<std::string> writesOf(std::size_t side) const
    {
        const auto& trace = traceOf(side);
        std::vector<std::string> writes;
        for (const auto id : effectsOfStep(trace, m_comparison.bugSteps.at(side))) {
            if (const auto& event = trace[id]; event.kind == trace::Kind::Write) {
                writes.push_back(
                    sentence(event.detail == static_cast<std::uint8_t>(node::Sync::Lazy)
                                 ? "Writes without waiting for the disk: {record}"
                                 : "Writes to disk: {record}",
                             {shortenedValue(describe::toText(event.payload->describe(),
                                                              trace.about().names()))}));
            }
        }
        return writes;
    }

    void addWritesTo(PuzzleReview::Moment& moment) const
    {
        const std::array writes{writesOf(0), writesOf(1)};
        for (std::size_t side = 0; side < writes.size() && writes[0] != writes[1]; ++side) {
            auto own = writes.at(side);
            std::erase_if(own, [&](const std::string& write) {
                return std::ranges::contains(writes.at(1 - side), write);
            });
            auto& lines = moment.outcomes.at(side);
            if (writes.at(side).empty()) {
                lines.push_back(sentence("Nothing is written to disk."));
            }
            lines.insert(lines.end(), own.begin(), own.end());
        }
    }

    void addBugFinding()
    {
        constexpr std::string_view heading = "Where the bug first acted";
        const auto& steps = m_comparison.bugSteps;
        if (const auto index = m_comparison.bugChoice) {
            if (!m_comparison.choices[*index].sendsOtherMessages) {
                addWritesTo(m_review.choices[*index].moment);
            }
            addFinding(heading, *index);
        } else if (steps.front()) {
            const auto headline = headlineAt(0, steps[0]);
            PuzzleReview::Moment moment{steps, {{{headline}, {headlineAt(1, steps[1])}}}};
            addWritesTo(moment);
            m_review.findings.push_back({sentence(heading),
                                         sentence("Before your first choice: {step}", {headline}),
                                         std::nullopt, std::move(moment)});
        }
    }

    const PuzzleComparison& m_comparison;
    const render::Vocabulary& m_vocabulary;
    PuzzleReview m_review;
};

/// Finds the node on which the bug first acted, and returns the rules that this node follows in the
/// correct run.
std::set<std::string> rulesOfNodeWithBug(const PuzzleComparison& comparison)
{
    const auto& trace = *comparison.runs[PuzzleComparison::correct].trace;
    const auto bugStep = comparison.bugSteps[PuzzleComparison::correct];
    std::set<std::string> rules;
    for (EventId id(1); bugStep && id.value <= trace.size(); ++id.value) {
        if (trace[id].node == trace[bugStep].node) {
            for (const auto& rule : trace.marks().rules().appliedAt(id)) {
                rules.emplace(rule.name);
            }
        }
    }
    return rules;
}

/// Returns how many lines lie between the location and the nearest use of the bug's enumerator.
std::size_t distanceToBug(const session::RuleSourceLocation& location, std::string bug)
{
    bug.front() = ascii::toUpper(bug.front());
    const auto enumerator = "Mistake::" + bug;
    const std::string_view text = location.text;
    auto nearest = std::string_view::npos;
    for (auto at = text.find(enumerator); at != std::string_view::npos;
         at = text.find(enumerator, at + 1)) {
        const auto line =
            static_cast<std::size_t>(std::ranges::count(text.substr(0, at), '\n')) + 1;
        nearest = std::min(nearest, std::max(line, location.line) - std::min(line, location.line));
    }
    return nearest;
}

} // namespace

std::optional<session::RuleSourceLocation> codeOfBrokenRule(const PuzzleComparison& comparison,
                                                            const std::filesystem::path& resources)
{
    const auto& plan = comparison.runs[PuzzleComparison::withBug].run->plan();
    const auto* bug = injectedBugOf(plan);
    if (!comparison.rule || bug == nullptr) {
        return std::nullopt;
    }
    const auto locations = session::codeOfRule(session::codeFolderOf(resources, plan.about.card.id),
                                               comparison.rule->name);
    // Prefer source files that contain another rule which the node has followed. Any other file
    // belongs to a different mode or role.
    const auto followed = rulesOfNodeWithBug(comparison);
    const auto rankOf = [&](const session::RuleSourceLocation& location) {
        const bool isUnused = std::ranges::none_of(followed, [&](std::string_view rule) {
            return rule != comparison.rule->name
                && location.text.contains(fmt::format("\"{}\"", rule));
        });
        return std::pair(isUnused, distanceToBug(location, bug->name));
    };
    const auto nearest = std::ranges::min_element(locations, {}, rankOf);
    return nearest != locations.end() ? std::optional(*nearest) : std::nullopt;
}

PuzzleReview reviewOf(const PuzzleComparison& comparison, const render::Vocabulary& vocabulary)
{
    return PuzzleReviewBuilder(comparison, vocabulary).build();
}

} // namespace lightcone::lessons

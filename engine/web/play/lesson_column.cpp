/// What a playable page says in each phase of a lesson.
#include "engine/course/trial_wording.h"
#include "engine/episodes/wording.h"
#include "engine/picture/drawing/label.h"
#include "engine/web/play/page_state.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::web {

namespace {

using course::Trial;
using session::LineResult;
using Phase = course::LessonMachine::Phase;
using TaskState = course::TaskStatus::State;

class LessonColumn
{
public:
    explicit LessonColumn(const PageState& page)
        : m_page(page)
        , m_machine(page.machine())
        , m_trial(m_machine.trial())
        , m_wording{m_machine.offers(), m_trial, m_machine.words().translate, page.stage.words()}
    {
    }

    Blocks narration()
    {
        if (!m_machine.isNarrating() || m_machine.phase() == Phase::Trying) {
            tellTrial();
        } else if (m_machine.phase() == Phase::Over) {
            tellEnd();
        } else if (const auto* line = m_machine.line()) {
            m_machine.stop()->kind == course::Stop::Kind::Verdict ? tellVerdict(*line)
                                                                  : tellText(*line);
        }
        return std::move(m_blocks);
    }

    /// Free play and a task need the room for their tools. Back leads to the offers again.
    Blocks offers()
    {
        if (m_page.isFree() && m_page.choices.showsEverything && !m_trial.task
            && !m_trial.comparison && m_trial.mode == Trial::Mode::FreePlay && !m_page.mistake) {
            return {};
        }
        const auto& all = m_machine.offers();
        for (std::size_t i = 0; i < all.controls.size(); ++i) {
            if (m_machine.isOffered(i)) {
                offerControl(i, all.controls[i]);
            }
        }
        if (m_machine.hasEnded() && (!m_trial.task || m_trial.status.state == TaskState::Solved)) {
            offerTasks();
            offerTries();
        }
        if (m_machine.phase() == Phase::Over) {
            addList(m_page.own("What you have learned"), m_page.lesson.learned);
        }
        return std::move(m_blocks);
    }

private:
    [[nodiscard]] std::string told(const std::string& text) const
    {
        return m_page.wording.told(text);
    }

    void add(std::string_view kind, std::string text, std::string input = {},
             std::optional<bool> isOn = {})
    {
        m_blocks.push_back({kind, std::move(text), std::move(input), isOn});
    }

    void addList(std::string heading, const std::vector<std::string>& texts)
    {
        add("heading", texts.empty() ? std::string() : std::move(heading));
        for (const auto& text : texts) {
            add("item", told(text));
        }
    }

    /// The lesson's present text is faint while the pictures move on.
    void addText(const std::string& text)
    {
        add(m_machine.phase() == Phase::Moving ? "text past" : "text", text);
        const auto& sources = m_page.session->about().card.sources;
        if (!sources.empty() && text.find("§") != std::string::npos) {
            add("note", "§ " + sources.front());
        }
    }

    void tellText(const LineResult& line)
    {
        if (m_machine.place() > 0) {
            const auto& before = m_machine.story().stops()[m_machine.place() - 1];
            const auto& earlier = m_machine.lines()[before.line];
            add("earlier",
                told(before.kind == course::Stop::Kind::Verdict ? earlier.because : earlier.text));
        }
        addText(told(line.text));
        if (m_machine.asksNow()) {
            for (std::size_t i = 0; i < line.choices.size(); ++i) {
                add("choice", told(line.choices[i]), fmt::format("answer {}", i));
            }
        } else if (const auto given = m_machine.given(m_machine.stop()->line)) {
            add("note", m_page.own("You said: {}", {told(*given)}));
        }
        tellRefusal();
    }

    void tellVerdict(const LineResult& line)
    {
        const auto given = m_machine.given(m_machine.stop()->line);
        const bool isRight = given && given == line.answer;
        add("earlier", told(line.text));
        if (given) {
            add(isRight ? "right" : "wrong",
                isRight ? m_page.own("You were right.")
                        : m_page.own("You said: {}", {told(*given)}));
        }
        add("answer", told(line.answer.value_or("")));
        addText(told(line.because));
        tellRefusal();
    }

    void tellRefusal()
    {
        const auto refusal = m_machine.refusal();
        const auto& trace = *m_page.session->branch().trace;
        const auto& staging = picture::stagingOf(m_page.stage.words());
        if (!refusal || m_machine.asksNow() || !staging.shows("reasons")
            || !staging.showsMessage(trace, refusal)) {
            return;
        }
        const auto who = m_page.nameOf(trace[refusal].node);
        const auto reason = m_machine.peeked() ? picture::reasonOf(trace, refusal) : std::nullopt;
        if (reason) {
            add("wrong",
                m_page.own("{} refused: {}", {who, m_page.stage.words().said(reason->text)}));
        }
        add("link",
            m_machine.peeked() ? m_page.own("Show the moment of this text again")
                               : m_page.own("Show {}'s refusal", {who}),
            "refusal");
    }

    void tellFailedLine()
    {
        const auto& lines = m_machine.lines();
        const auto failed = std::ranges::find_if(lines, [](const LineResult& line) {
            return line.kind == LineResult::Kind::Expect && line.state == LineResult::State::Failed;
        });
        if (failed != lines.end()) {
            add("wrong", m_page.own("The lesson expected: {}", {failed->text}));
        }
    }

    void tellEnd()
    {
        const auto score = m_machine.score();
        if (m_machine.story().hasMore()) {
            add("text", m_page.own("The lesson ends here: it no longer fits this run."));
            tellFailedLine();
            return;
        }
        add("text",
            score.decided == 0
                ? m_page.own("That was the lesson.")
                : m_page.own("Right answers: {} of {}.",
                             {std::to_string(score.right), std::to_string(score.decided)}));
        for (const auto wrong : score.wrong) {
            add("link", m_page.own("Try again: {}", {told(m_machine.lines()[wrong].text)}),
                fmt::format("askAgain {}", wrong));
        }
    }

    void tellTrial()
    {
        const auto& all = m_machine.offers();
        if (m_page.mistake) {
            tellMistake(m_page.session->about().card.mistakes.at(*m_page.mistake));
        } else if (m_trial.task && m_trial.mode == Trial::Mode::Solution) {
            tellSolution(all.tasks[*m_trial.task]);
        } else if (m_trial.task) {
            tellTask(all.tasks[*m_trial.task]);
        } else if (m_trial.mode == Trial::Mode::Try) {
            tellTry(all.tries[m_trial.tried]);
        } else if (const auto compared = m_wording.comparison()) {
            tellFigures(*compared);
        } else if (!m_page.session->view().canUndo) {
            add("note",
                m_page.own(
                    "Choose a node to crash it, or a link to cut it. Drag a line between the "
                    "nodes to split the network."));
        }
        if (m_page.hasNext && m_machine.hasEnded()) {
            add(m_trial.status.state == TaskState::Solved ? "button" : "link",
                m_page.own("Next lesson"), "leave");
        }
    }

    void tellFigures(const course::ComparedChoices& compared)
    {
        add("text", compared.title);
        for (const auto& figure : compared.figures) {
            add("heading", figure.title);
            for (std::size_t side = 0; side < 2; ++side) {
                const double value = std::max(figure.readings.at(side).number.value_or(0), 0.0);
                m_blocks.push_back(
                    {.kind = figure.better == side ? "bar good"
                         : figure.better           ? "bar bad"
                                                   : "bar",
                     .text = compared.names.at(side) + ": " + figure.texts.at(side),
                     .value = fmt::format("{:.0f}", value > 0 ? 100 * value / figure.most : 0)});
            }
        }
        for (const auto& note : compared.notes) {
            add("note", note);
        }
        for (const auto& failure : compared.failures) {
            add("wrong", failure);
        }
    }

    void tellTry(const scenario::Try& tried)
    {
        add(m_machine.isOnItsWay() ? "text" : "earlier", told(tried.text));
        if (!m_machine.isOnItsWay()) {
            add("text",
                m_machine.hasTryFailed() ? m_page.own("This time it went differently.")
                    : tried.then.empty() ? m_page.own("That is what happened.")
                                         : told(tried.then));
        }
    }

    void tellMistake(const node::MistakeCard& mistake)
    {
        add("text", m_page.own("This run makes a mistake: {}", {told(mistake.text)}));
        if (m_machine.isOnItsWay()) {
            return;
        }
        const auto before = m_blocks.size();
        for (const auto& check : m_page.session->view().snapshot.checks) {
            if (check.verdict.isBroken()) {
                add("wrong", m_page.own("Broken: {}", {told(check.card.name)}));
                add("note", told(check.verdict.text));
            }
        }
        if (m_blocks.size() == before) {
            tellFailedLine();
        }
        if (m_blocks.size() == before) {
            add("note", m_page.own("In this run it broke no check."));
        }
    }

    void tellSolution(const scenario::Task& task)
    {
        add("earlier", told(task.text));
        add("text",
            m_machine.isOnItsWay() ? m_page.own("Watch one way to do it.")
                                   : m_page.own("That is one way to do it."));
        for (const auto& step : m_wording.solution()) {
            add("item", step);
        }
        add("link", m_page.own("Now do it yourself"), fmt::format("task {}", *m_trial.task));
    }

    void tellTask(const scenario::Task& task)
    {
        add("text", told(task.text));
        if (m_trial.status.state == TaskState::Solved) {
            add("answer", m_page.own("Solved"));
            add("button", m_page.own("Save the session"), "save");
            return;
        }
        const bool isLost = !m_trial.counts || m_trial.status.state == TaskState::Failed;
        // The standing changes its height with each click, so the buttons come first.
        for (std::size_t i = 0; !isLost && i < task.buttons.size(); ++i) {
            add("button", told(task.buttons[i].label), fmt::format("taskButton {}", i));
        }
        add(isLost ? "wrong" : "standing", m_wording.standing());
        if (const auto compared = m_wording.comparison()) {
            tellFigures(*compared);
        }
        if (!isLost) { // it names no act, because the task may forbid it
            add("note", m_page.own("Choose a node or a link to see what you can do to it."));
        }
        if (m_trial.showsHint) {
            add("standing", m_page.own("Hint: {}", {told(task.hint)}));
        } else if (!task.hint.empty()) {
            add("link", m_page.own("Show a hint"), "hint");
        }
        if (!task.solution.empty()) {
            add("link", m_page.own("Show a solution"), "solution");
        }
        add("link", m_page.own("Begin the task again"), fmt::format("task {}", *m_trial.task));
    }

    void offerControl(std::size_t number, const scenario::Control& control)
    {
        add("heading", told(control.label));
        for (std::size_t i = 0; i < control.choices.size(); ++i) {
            add("button", told(control.choices[i].label), fmt::format("choose {} {}", number, i),
                m_trial.chosen[number] == i);
        }
    }

    void offerTasks()
    {
        const auto& tasks = m_machine.offers().tasks;
        add("heading", tasks.empty() ? std::string() : m_page.own("Tasks"));
        for (std::size_t i = 0; i < tasks.size(); ++i) {
            add("choice", (m_machine.isSolved(i) ? "✓ " : "") + told(tasks[i].text),
                fmt::format("task {}", i), m_trial.task == i);
        }
    }

    void offerTries()
    {
        const auto heading = m_blocks.size();
        add("heading", m_page.own("Try it"));
        std::vector<std::string> byHand;
        const auto& tries = m_machine.offers().tries;
        for (std::size_t i = 0; i < tries.size(); ++i) {
            if (tries[i].lines.empty()) {
                byHand.push_back(tries[i].text);
            } else {
                add("button", told(tries[i].button), fmt::format("try {}", i),
                    m_trial.mode == Trial::Mode::Try && m_trial.tried == i);
            }
        }
        offerMistakes();
        if (m_page.hasNext || m_machine.phase() != Phase::Over) {
            add("button", m_page.own("Play freely"), "free");
        }
        if (m_blocks.size() == heading + 1) {
            m_blocks.pop_back();
        }
        addList(m_page.own("Try it yourself"), byHand);
    }

    /// Those that the lesson's text suggests, unless its run already makes one.
    void offerMistakes()
    {
        const auto& lesson = m_page.lesson;
        const auto& known = m_page.session->about().card.mistakes;
        std::vector<std::size_t> suggested;
        for (std::size_t i = 0; i < known.size(); ++i) {
            const scenario::Setting setting{"mistake", known[i].name};
            if (lesson.text.find("mistake=" + known[i].name) != std::string::npos
                && std::ranges::count(lesson.cluster.settings, setting) == 0) {
                suggested.push_back(i);
            }
        }
        for (const auto i : suggested) {
            add("button",
                suggested.size() == 1 ? m_page.own("Break it")
                                      : m_page.own("Break it: {}", {told(known[i].text)}),
                fmt::format("mistake {}", i), m_page.mistake == i);
        }
    }

    const PageState& m_page;
    const course::LessonMachine& m_machine;
    const Trial& m_trial;
    course::TrialWording m_wording;
    Blocks m_blocks;
};

} // namespace

Blocks narrationOf(const PageState& page)
{
    return LessonColumn(page).narration();
}

Blocks offersOf(const PageState& page)
{
    return LessonColumn(page).offers();
}

Blocks footerOf(const PageState& page)
{
    const auto& machine = page.machine();
    const auto& session = *page.session;
    const auto key = [](std::string symbol, std::string label, std::string input, bool isEnabled) {
        return Block{"key", std::move(symbol), std::move(input), {}, isEnabled, std::move(label)};
    };
    if (page.isFree()) {
        const bool plays = session.plays();
        Blocks keys{
            key("‹", page.own("Step back"), "stepBack", session.cursor().instant > Instant{}),
            {"main", plays ? page.own("Pause") : page.own("Play"), plays ? "pause" : "play"},
            key("›", page.own("Step forward"), "stepOn", true),
            key("↶", page.own("Undo"), "undo", session.view().canUndo)};
        if (page.isLesson()) {
            keys.insert(keys.begin(), key("←", page.own("Back to the lesson"), "back", true));
        }
        return keys;
    }
    const auto phase = machine.phase();
    Blocks keys{
        key("←", page.own("Back"), "back", machine.place() > 0 || phase != Phase::Standing)};
    if (phase == Phase::Over) {
        keys.push_back(page.hasNext ? Block{"main", page.own("Next lesson"), "leave"}
                                    : Block{"main", page.own("Play freely"), "free"});
        return keys;
    }
    keys.push_back(
        {"key", "▷", "automatic", machine.isAutomatic(), true, page.own("Play by itself")});
    keys.push_back({"main",
                    phase == Phase::Asking ? page.own("Choose an answer") : page.own("Continue"),
                    "next",
                    {},
                    phase != Phase::Asking});
    return keys;
}

} // namespace lightcone::web

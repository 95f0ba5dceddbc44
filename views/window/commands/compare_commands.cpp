#include "views/window/commands/compare_commands.h"

#include "engine/session/library/real_lesson.h"
#include "engine/session/library/twin.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/progress_task.h"
#include "views/pages/compare/compare_formatter.h"
#include "views/pages/compare/compare_page.h"

#include <QCursor>
#include <QLocale>
#include <QMenu>
#include <QMessageBox>

#include <algorithm>
#include <utility>

namespace lightcone::window {

using common::run::EventFormatter;
using session::RunPrefix;

namespace {

/// Parses settings such as "seed=7 nodes=5".
Result<std::vector<scenario::parser::Setting>> settingsOf(const QString& words)
{
    std::vector<scenario::parser::Setting> settings;
    for (const auto& word : words.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
        const auto equals = word.indexOf(QLatin1Char('='));
        if (equals <= 0) {
            return fail(CompareCommands::tr("expected a setting such as seed=7, found '%1'")
                            .arg(word)
                            .toStdString());
        }
        settings.push_back({word.left(equals).toStdString(), word.mid(equals + 1).toStdString()});
    }
    return settings;
}

/// Runs a scenario to its end, or opens a recording. Called on another thread.
Result<session::Recording> recordingOf(const std::string& path,
                                       const std::vector<scenario::parser::Setting>& settings,
                                       const Progress& progress)
{
    Progress work;
    work.cancelled = progress.cancelled;
    if (!path.ends_with(".scenario") || (settings.empty() && session::realLessonAt(path))) {
        return session::openRecording(path, work);
    }
    const auto plan = session::loadPlan(path, settings);
    return plan ? session::recordScenario(*plan, work) : plan.error();
}

/// Runs the scenario twice: first without any injected bug, then with the bug `mistake`.
Result<std::array<RunPrefix, 2>>
runsWithMistake(const std::string& text, const std::string& mistake, const Progress& progress)
{
    auto parsed = scenario::parser::parseScenario(text);
    if (!parsed) {
        return parsed.error();
    }
    std::erase_if(parsed->cluster.settings, [](const auto& each) { return each.key == "mistake"; });
    std::array<RunPrefix, 2> runs;
    std::vector<scenario::parser::Setting> settings;
    for (auto& made : runs) {
        const auto plan = scenario::parser::preparePlan(*parsed, settings);
        auto recording = plan ? session::recordScenario(*plan, progress) : plan.error();
        if (!recording) {
            return recording.error();
        }
        made = RunPrefix::from(std::move(*recording));
        settings.push_back({"mistake", mistake});
    }
    return runs;
}

QString sentenceOfMistake(const trace::RunInfo& about, const QString& mistake)
{
    const auto& cards = about.card.mistakes;
    const auto card = std::ranges::find(cards, mistake.toStdString(), &node::MistakeCard::name);
    return card == cards.end() ? mistake : EventFormatter::protocolText(about, card->text);
}

} // namespace

CompareCommands::CompareCommands(const WindowContext& shared, ActionRegistry& actions,
                                 const FileCommands& files, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_window(window)
{
    actions.beginGroup(tr("Timeline"));
    actions.add(
        "compare", tr("&Compare with…"), {Qt::CTRL | Qt::SHIFT | Qt::Key_B},
        [this] { askCompare(); }, QStringLiteral("compare"));
    actions.add("breakIt", tr("Brea&k it"), {Qt::CTRL | Qt::SHIFT | Qt::Key_K}, [this] {
        if (const auto mistake = chooseInjectedBug(m_injectedBugs); !mistake.isEmpty()) {
            compareWithBug(mistake);
        }
    });
    connect(&files, &FileCommands::pathChanged, this, &CompareCommands::findInjectedBugs);
}

void CompareCommands::refresh()
{
    const auto& run = m_shared.run;
    // A scenario that has not started can be compared too, because it is then run to its end.
    const bool hasRun =
        run.eventCount() > 0 || m_files.path().endsWith(QStringLiteral(".scenario"));
    m_actions["compare"]->setEnabled(run.isOpen() && run.trace() && hasRun);
    m_actions.setEnabled(QStringLiteral("breakIt"), true,
                         m_injectedBugs.isEmpty() ? tr("No injected bug is available for this run.")
                                                  : QString());
}

void CompareCommands::findInjectedBugs(const QString& path)
{
    m_injectedBugs.clear();
    for (const auto& shelf : m_shared.services.lessonGroups(QLocale().name())) {
        const auto item = std::ranges::find(shelf.items, path, &panels::library::LibraryItem::path);
        if (item != shelf.items.end()) {
            m_injectedBugs = item->injectedBugs;
        }
    }
    refresh();
}

QString CompareCommands::chooseInjectedBug(const QStringList& mistakes)
{
    if (mistakes.size() == 1) {
        return mistakes.front();
    }
    QMenu menu(&m_window);
    menu.addAction(tr("Choose a bug to inject"))->setEnabled(false);
    for (const auto& mistake : mistakes) {
        menu.addAction(sentenceOfMistake(m_shared.run.trace()->about(), mistake))->setData(mistake);
    }
    // Open the menu at the mouse pointer. After a keyboard shortcut, the pointer may be outside the
    // window, so use the window's centre in that case.
    const bool inside = m_window.geometry().contains(QCursor::pos());
    const auto* chosen = menu.exec(inside ? QCursor::pos() : m_window.geometry().center());
    return chosen != nullptr ? chosen->data().toString() : QString();
}

pages::compare::ComparePage* CompareCommands::compareWithBug(const QString& mistake)
{
    const auto title = m_files.titleOf(m_files.path());
    return showInjectedBug(
        mistake, title, runsFor({{}, m_files.path(), title, QStringLiteral("mistake=") + mistake}));
}

pages::compare::ComparePage* CompareCommands::compareWithRuleBug(const node::RuleCard& rule)
{
    QStringList mistakes;
    std::ranges::transform(rule.mistakes, std::back_inserter(mistakes), q);
    const auto trace = m_shared.run.trace();
    const auto mistake = chooseInjectedBug(mistakes);
    if (mistake.isEmpty() || trace != m_shared.run.trace()) {
        return nullptr;
    }
    auto lesson = m_injectedBugs.contains(mistake) ? m_files.path() : QString();
    for (const auto& shelf : m_shared.services.lessonGroups(QLocale().name())) {
        for (const auto& item : shelf.items) {
            if (lesson.isEmpty() && shelf.id == q(trace->about().card.id)
                && item.injectedBugs.contains(mistake)) {
                lesson = item.path;
            }
        }
    }
    const auto text = lesson.isEmpty() ? m_shared.run.session().toScenarioText()
                                       : session::scenarioTextOf(lesson.toStdString());
    return showInjectedBug(
        mistake,
        lesson.isEmpty() ? EventFormatter::protocolText(trace->about(), rule.text)
                         : m_files.titleOf(lesson),
        [&](const Progress& progress) {
            return text ? runsWithMistake(*text, mistake.toStdString(), progress) : text.error();
        });
}

pages::compare::ComparePage*
CompareCommands::showInjectedBug(const QString& mistake, const QString& title, const RunMaker& make)
{
    pages::compare::ComparedRuns compared{
        .names = {tr("Correct"), tr("With the bug")},
        .heading = title,
        .lesson = tr("The upper run is correct. The lower run has this injected bug: %1")
                      .arg(sentenceOfMistake(m_shared.run.trace()->about(), mistake))};
    return compare(title, make, compared) ? open(std::move(compared)) : nullptr;
}

pages::compare::ComparePage* CompareCommands::compareWithTwin()
{
    const auto lesson = session::realLessonAt(m_files.path().toStdString());
    if (!lesson || lesson->twin.empty()) {
        return nullptr;
    }
    pages::compare::ComparedRuns compared{
        .names = {tr("Real"), tr("Simulated")},
        .heading = m_files.titleOf(m_files.path()),
        .lesson = tr("The upper run is the real system, and the lower run simulates the same "
                     "scenario. Nodes and times differ, but the messages follow the same rules.")};
    const auto make = runsFor({{}, q(lesson->twin.string())});
    return compare(compared.heading, make, compared) ? open(std::move(compared)) : nullptr;
}

QString CompareCommands::whyNoWhatIf(EventId act) const
{
    const auto& snapshot = m_shared.run.snapshot();
    const auto why = snapshot.branches.empty() ? session::WhatIfError::NoAct
                                               : session::whyNoWhatIf(snapshot.branch(), act);
    return !why ? QString()
        : *why == session::WhatIfError::NoAct
        ? tr("This fault was not caused by an action in this run.")
        : tr("Only a simulation can be rerun without a fault.");
}

pages::compare::ComparePage* CompareCommands::compareWithoutAct(EventId act)
{
    if (const auto why = whyNoWhatIf(act); !why.isEmpty()) {
        QMessageBox::warning(&m_window, tr("Rerun without this fault"), why);
        return nullptr;
    }
    const auto branch = m_shared.run.snapshot().branch();
    pages::compare::ComparedRuns compared{.names = {tr("Original"), tr("What if")}};
    const auto make = [&](const Progress& progress) -> Result<std::array<RunPrefix, 2>> {
        const auto asItWas = RunPrefix::from(branch);
        auto made = session::runWithout(asItWas, act, progress);
        if (!made) {
            return made.error();
        }
        compared.whatIf = std::make_shared<const session::WhatIfRun>(std::move(*made));
        return std::array{asItWas, compared.whatIf->run};
    };
    if (!compare(tr("the scenario without the fault"), make, compared)) {
        return nullptr;
    }
    compared.heading = pages::compare::CompareFormatter::whatIfQuestion(compared.whatIf->omitted);
    return open(std::move(compared));
}

void CompareCommands::reopen(const pages::compare::ComparedRuns& old)
{
    pages::compare::ComparedRuns compared{
        .names = old.names, .heading = old.heading, .lesson = old.lesson, .whatIf = old.whatIf};
    const auto make = [&](const Progress&) -> Result<std::array<RunPrefix, 2>> {
        return std::array{old.run(0), old.run(1)};
    };
    if (compare(old.heading, make, compared)) {
        open(std::move(compared));
    }
}

void CompareCommands::askCompare()
{
    pages::compare::CompareDialog dialog(m_shared.theme, m_shared.run, m_files.path(),
                                         m_shared.services.lessonGroups(QLocale().name()),
                                         &m_window);
    if (dialog.exec() == QDialog::Accepted) {
        compareWith(dialog.selectedTarget());
    }
}

pages::compare::ComparePage*
CompareCommands::compareWith(const pages::compare::CompareDialog::CompareTarget& choice)
{
    const auto& path = m_files.path();
    const auto& branch = m_shared.run.snapshot().branch();
    pages::compare::ComparedRuns compared{
        .names = {choice.branch || path.isEmpty() ? q(branch.name) : m_files.titleOf(path),
                  choice.title}};
    if (!compare(choice.title, runsFor(choice), compared)) {
        return nullptr;
    }
    auto& names = compared.names;
    if (!compared.runs.aligned.sameProtocol()) {
        for (std::size_t i = 0; i < 2; ++i) {
            const auto& about = compared.run(i).trace().about();
            names.at(i) = EventFormatter::protocolText(about, about.card.title);
        }
    } else if (choice.path == path && !choice.settings.isEmpty()) {
        compared.heading = names[0];
        names = {tr("Original settings"), choice.settings};
    } else if (!choice.settings.isEmpty()) {
        names[1] += QStringLiteral(" · ") + choice.settings;
    } else if (names[0] == names[1]) {
        names = {names[0] + QStringLiteral(" (1)"), names[1] + QStringLiteral(" (2)")};
    }
    if (compared.heading.isEmpty()) {
        // A stepped branch is named after a choice, which is too long for a heading.
        compared.heading = compared.runs.aligned.areStepped
            ? tr("Two sequences of choices")
            : tr("“%1” and “%2”").arg(names[0], names[1]);
    }
    return open(std::move(compared));
}

CompareCommands::RunMaker
CompareCommands::runsFor(const pages::compare::CompareDialog::CompareTarget& choice) const
{
    const auto& path = m_files.path();
    const auto& snapshot = m_shared.run.snapshot();
    if (choice.branch) {
        const auto found =
            std::ranges::find(snapshot.branches, choice.branch, &session::Branch::id);
        return [current = snapshot.branch(),
                other = found != snapshot.branches.end() ? *found : snapshot.branch()](
                   const Progress& progress) -> Result<std::array<RunPrefix, 2>> {
            const auto simulated = session::withEvents(other, progress);
            if (!simulated) {
                return simulated.error();
            }
            return std::array{RunPrefix::from(current), RunPrefix::from(*simulated)};
        };
    }
    // Run the open scenario to its end if it has not started, or if it is compared with itself
    // under other settings.
    const bool whole = path.endsWith(QStringLiteral(".scenario"))
        && (choice.path == path || snapshot.branch().events == 0);
    return [current = snapshot.branch(), own = whole ? path.toStdString() : std::string(),
            file = choice.path.toStdString(), settings = settingsOf(choice.settings)](
               const Progress& progress) -> Result<std::array<RunPrefix, 2>> {
        if (!settings) {
            return settings.error();
        }
        auto left = RunPrefix::from(current);
        if (!own.empty()) {
            auto recording = recordingOf(own, {}, progress);
            if (!recording) {
                return recording.error();
            }
            left = RunPrefix::from(std::move(*recording));
        }
        auto right = settings->empty() && session::isTwin(file)
            ? session::recordTwin(file, left.trace(), progress)
            : recordingOf(file, *settings, progress);
        if (!right) {
            return right.error();
        }
        return std::array{std::move(left), RunPrefix::from(std::move(*right))};
    };
}

/// Creates and analyses both runs. Returns false if the user cancels, or after showing an error.
bool CompareCommands::compare(const QString& doing, const RunMaker& make,
                              pages::compare::ComparedRuns& into)
{
    Result<void> done;
    dialogs::general::ProgressTask work(&m_window, tr("Running %1…").arg(doing));
    work.run([&](const Progress& progress) {
        auto runs = make(progress);
        done = runs ? into.analyse(std::move((*runs)[0]), std::move((*runs)[1]), progress)
                    : runs.error();
    });
    if (!done && !work.cancelled()) {
        QMessageBox::warning(&m_window, tr("Compare with"), common::run::errorText(done.error()));
    }
    return done && !work.cancelled();
}

pages::compare::ComparePage* CompareCommands::open(pages::compare::ComparedRuns compared)
{
    auto* page = new pages::compare::ComparePage(m_shared.theme, std::move(compared), &m_window);
    connect(page, &pages::compare::ComparePage::keepBranchRequested, this,
            [this, page, whatIf = page->compared().whatIf,
             parent = page->compared().whatIf ? m_shared.run.snapshot().branch().trace : nullptr] {
                const auto name = tr("without %1").arg(q(toText(whatIf->omitted)));
                if (!session::addWhatIfAsBranch(m_shared.run.session(), parent, *whatIf,
                                                name.toStdString())) {
                    QMessageBox::warning(&m_window, tr("Rerun without this fault"),
                                         tr("The parent branch has been undone or removed."));
                    return;
                }
                m_shared.cursor.setFollowsEnd(true);
                m_shared.run.pollSoon();
                page->close();
            });
    emit comparisonOpened(page);
    return page;
}

} // namespace lightcone::window

#include "views/window/parts/program_panels.h"

#include "engine/modules/modules.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/pages/programs/seed_search_dialog.h"

#include <QApplication>

#include <algorithm>
#include <utility>

namespace lightcone::window {

ProgramPanels::ProgramPanels(const WindowContext& shared, ActionRegistry& actions,
                             ProgramCommands& commands, QWidget& window, Stage& stage)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_commands(commands)
    , m_window(window)
    , m_stage(stage)
    , m_follow(
          new pages::programs::FollowValuePanel(shared.theme, shared.cursor, shared.run, &window))

    , m_strip(new pages::programs::ResultStrip(shared.theme, &window))
{
    stage.add({.id = PanelId::Follow,
               .area = PanelArea::Upper,
               .title = tr("Follow a value"),
               .content = m_follow});
    stage.addHeader(*m_strip);
    m_strip->hide();
    actions.beginGroup(tr("Run"));
    actions.add("follow", tr("Follow a &value"), {}, [this] { followSelected(); });
    actions.requireModule(real::programs::Module::name, {"follow"});
    connect(m_follow, &pages::programs::FollowValuePanel::valueTreeShown, this,
            &ProgramPanels::showValueTree);
    connect(m_follow, &pages::programs::FollowValuePanel::highlightChanged, this,
            [this](const render::Highlight& highlight) {
                *m_highlight = highlight;
                if (m_treeInFront) {
                    emit highlightChanged(highlight);
                }
            });
    connect(&stage, &Stage::arranged, this, [this] {
        const bool visible = m_stage.isInFront(PanelId::Follow);
        if (std::exchange(m_treeInFront, visible) != visible) {
            emit highlightChanged(visible ? *m_highlight : render::Highlight{});
        }
    });
    connect(m_strip, &pages::programs::ResultStrip::eventRequested, &shared.playback,
            &common::run::PlaybackController::goTo);
    connect(&commands, &ProgramCommands::verdictReady, this, &ProgramPanels::handleVerdict);
    connect(&shared.run, &common::run::RunView::opened, this, &ProgramPanels::resetForRun);
    connect(&shared.run, &common::run::RunView::changed, this, &ProgramPanels::refresh);
    connect(&commands, &ProgramCommands::started, this, &ProgramPanels::refresh);
    connect(&m_back, &QAction::triggered, this,
            [this] { m_commands.askChallenge(q(m_shrunkFrom->id)); });
    m_watchTimer.setInterval(300);
    connect(&m_watchTimer, &QTimer::timeout, this, &ProgramPanels::watchProgram);
    QTimer::singleShot(0, this, &ProgramPanels::resetForRun);
}

bool ProgramPanels::canFollow() const
{
    return m_shared.run.trace()
        && real::programs::canFollowValues(m_shared.run.trace()->about().card.id);
}

bool ProgramPanels::hasViolation() const
{
    return std::ranges::any_of(
        m_shared.run.snapshot().checks,
        [](const analysis::checkers::Check& check) { return check.verdict.isViolated(); });
}

bool ProgramPanels::hasFailed() const
{
    return m_scenario && m_shared.run.snapshot().finished && hasViolation();
}

/// Returns the result of a finished run of programs, or of a recording of such a run.
real::programs::RecordedResult ProgramPanels::result() const
{
    const auto& run = m_shared.run;
    const bool over = m_scenario
        ? run.snapshot().finished
        : run.trace() && trace::capabilitiesOf(run.trace()->about()).hasWorkload;
    const auto module = over ? modules::load<real::programs::Module>() : fail({});
    return module ? (*module)->recordedResultOf(*run.trace(), EventId(run.eventCount()))
                  : real::programs::RecordedResult{};
}

/// Resets the panels, and reads the scenario and the challenge of the newly opened run.
void ProgramPanels::resetForRun()
{
    auto& run = m_shared.run;
    m_scenario.reset();
    m_challenge = nullptr;
    m_follow->clear();
    m_stage.setOffered(PanelId::Follow, false);
    if (const auto text = run.isOpen() && run.abilities().checkAtEnd
            ? run.session().toScenarioText()
            : fail({})) {
        if (auto read = scenario::parser::parseScenario(*text)) {
            m_scenario = std::move(*read);
            for (const auto& setting : m_scenario->cluster.settings) {
                if (setting.key == "challenge") {
                    m_challenge = challengeNamed(q(setting.value));
                }
            }
        }
    }
    if (m_scenario) {
        m_watchTimer.start();
    } else {
        m_watchTimer.stop();
    }
    refresh();
}

QString ProgramPanels::challengeStatusText(const pages::programs::ResultStrip::Content& content,
                                           bool otherSettings) const
{
    if (m_challenge != nullptr && !m_shared.run.snapshot().finished) {
        std::string time;
        for (const auto* settings : {&m_challenge->settings, &m_scenario->cluster.settings}) {
            const auto given =
                std::ranges::find(*settings, "time", &scenario::parser::Setting::key);
            time = given != settings->end() ? given->value : time;
        }
        return tr("Clients send requests for %1. The verdict follows when the nodes have settled.")
            .arg(q(time));
    }
    // The evidence for a missed extra target is a sentence that does not fit into its chip, so the
    // status text shows it.
    using Is = real::programs::TargetOutcome::Status;
    const auto missed =
        std::ranges::find(content.targets, Is::Missed, &real::programs::TargetOutcome::status);
    if (missed != content.targets.end() && missed->isExtra) {
        return tr("Not solved yet: %1.")
            .arg(common::run::ProtocolTranslations::text("program", missed->measured));
    }
    return !real::programs::allMet(content.targets) ? tr("Not solved yet.")
        : otherSettings ? tr("All targets are met, but not with the challenge's settings.")
                        : tr("All targets are met.");
}

/// Returns the title for a shrunk run. A run with a race condition can pass by chance, so the title
/// gives the counts of repeated runs, or says "passed this time".
QString ProgramPanels::shrunkRunTitle() const
{
    if (!m_shared.run.snapshot().finished) {
        return tr("The shrunk run is in progress");
    }
    const auto& again = m_shared.settings.repeated;
    if (again && again->failed > 0) {
        return tr("The shrunk run failed %1 of %2").arg(again->failed).arg(again->runs);
    }
    if (hasViolation()) {
        return tr("The shrunk run fails");
    }
    return again ? tr("The shrunk run passed %1 of %2").arg(again->passed).arg(again->runs)
                 : tr("The shrunk run passed this time");
}

pages::programs::ResultStrip::Content ProgramPanels::content() const
{
    const auto& run = m_shared.run;
    const auto& shrunk = m_shared.settings.shrunk;
    const bool over = m_scenario && run.snapshot().finished;
    const auto ended = result();
    pages::programs::ResultStrip::Content content;
    content.metrics = ended.figures;
    if (const auto* challenge = m_challenge != nullptr ? m_challenge : ended.challenge;
        challenge != nullptr && run.trace()) {
        content.title =
            tr("Challenge %1: %2")
                .arg(q(challenge->id),
                     common::run::ProtocolTranslations::text("program", challenge->title));
        content.targets = modules::loaded<real::programs::Module>().targetOutcomesOf(
            *challenge, *run.trace(), EventId(run.eventCount()));
        content.statusText = challengeStatusText(content, ended.otherSettings);
    } else if (m_scenario && shrunk) {
        content.metrics.clear();
        content.title = shrunkRunTitle();
        content.statusText = pages::programs::SeedSearchDialog::summaryOf(
            *shrunk, m_shared.settings.repeated.has_value());
        content.actions.emplace_back(tr("Save…"), m_actions["saveScenarioAs"]);
    } else if (over && m_shared.settings.repeated) {
        content.title = shrunkRunTitle();
    } else if (hasFailed() || !content.metrics.empty()) {
        content.title = hasViolation() ? tr("A check failed") : tr("Metrics of this run");
    }
    if (over && !shrunk && m_shared.settings.programWatch) {
        content.statusText =
            tr("%1 The run restarts when the program changes.").arg(content.statusText);
    }
    if (!m_scenario && !content.title.isEmpty() && canFollow()) {
        content.actions.emplace_back(tr("Follow a value"), m_actions["follow"]);
    }
    if (hasFailed() && !shrunk) {
        content.actions.emplace_back(tr("Shrink"), m_actions["shrink"]);
    }
    if (over && !content.title.isEmpty()) {
        content.actions.emplace_back(tr("Run again"), m_actions["reload"]);
    }
    return content;
}

void ProgramPanels::refresh()
{
    m_actions["follow"]->setEnabled(canFollow());
    auto shows = content();
    const bool shown = !shows.title.isEmpty();
    if (m_scenario && m_shared.settings.shrunk && m_shrunkFrom != nullptr) {
        shows.actions.emplace_back(tr("Back to %1…").arg(q(m_shrunkFrom->id)), &m_back);
    }
    m_strip->setContent(std::move(shows));

    m_strip->setVisible(shown);
}

void ProgramPanels::handleVerdict()
{
    const auto& run = m_shared.run;
    const auto& checks = run.snapshot().checks;
    if (canFollow() && !checks.empty() && checks.front().verdict.isViolated()) {
        m_follow->followValue(std::nullopt);
    }
    // The challenge counts as solved only if the run was started from the dialog and the user has
    // not changed it. A file could have other settings.
    if (m_challenge != nullptr && m_commands.wasStartedFromDialog() && !run.session().canUndo()
        && real::programs::allMet(modules::loaded<real::programs::Module>().targetOutcomesOf(
            *m_challenge, *run.trace(), EventId(run.eventCount())))) {
        m_shared.settings.markSolved(q(m_challenge->id));
    }
}

/// Follows the value of the selected request or message, if it has one.
void ProgramPanels::followSelected()
{
    const auto module = modules::load<real::programs::Module>();
    const auto selected = m_shared.cursor.followsEnd() ? EventId{} : m_shared.cursor.event();
    if (module) {
        showValueTree();
        m_follow->followValue((*module)->valueAt(*m_shared.run.trace(), selected));
    }
}

void ProgramPanels::followFinding(EventId violation)
{
    const auto module = m_treeInFront ? modules::load<real::programs::Module>() : fail({});
    if (const auto value =
            module ? (*module)->valueAt(*m_shared.run.trace(), violation) : std::nullopt) {
        m_follow->followValue(value);
    }
}

void ProgramPanels::showValueTree()
{
    m_stage.reveal(PanelId::Follow);
}

void ProgramPanels::watchProgram()
{
    auto& settings = m_shared.settings;
    const auto* dialog = m_window.findChild<pages::programs::SeedSearchDialog*>();
    // Do not restart while the user is busy with a dialog or has unsaved work. A later check
    // detects the change.
    if (!settings.programWatch || !settings.lastPrograms || dialog != nullptr
        || QApplication::activeModalWidget() != nullptr || !m_commands.canRestartSilently()) {
        return;
    }
    if (settings.programWatch->changed(
            modules::loaded<real::programs::Module>().programFingerprint(*settings.lastPrograms))) {
        m_commands.startAgain();
    }
}

void ProgramPanels::openSeedSearch(trace::TracePtr failed)
{
    if (!m_scenario || m_window.findChild<pages::programs::SeedSearchDialog*>() != nullptr) {
        return;
    }
    m_shared.playback.pause();
    m_shrunkFrom = m_shared.settings.shrunk ? m_shrunkFrom : m_challenge;
    // Include the user's manual acts in the scenario that the search tries.
    const auto text = failed ? fail({}) : m_shared.run.session().toScenarioText();
    const auto acted = text ? scenario::parser::parseScenario(*text) : text.error();
    auto* dialog = new pages::programs::SeedSearchDialog(acted ? *acted : *m_scenario,
                                                         std::move(failed), &m_window);
    connect(dialog, &QDialog::finished, this, [this, dialog](int result) {
        if (const auto& found = dialog->shrunkRun();
            found && result == QDialog::Accepted && !m_commands.startShrunk(*found)) {
            dialog->show();
            return;
        }
        dialog->deleteLater();
    });
    dialog->show();
}

} // namespace lightcone::window

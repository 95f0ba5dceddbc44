#include "views/window/commands/experiment_commands.h"

#include "engine/modules/modules.h"
#include "engine/session/saving/session_metadata.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/selection.h"
#include "views/dialogs/exports/ask_save_path.h"
#include "views/dialogs/general/progress_task.h"
#include "views/pages/experiment/experiment_page.h"
#include "views/pages/experiment/mitigation_page.h"
#include "views/window/parts/module_watch.h"

#include <QDir>
#include <QFileInfo>

namespace lightcone::window {

using pages::experiment::ExperimentPage;
using pages::experiment::MitigationPage;

namespace {

language::Phrases phrasesOfExperiments(const Services& services)
{
    std::vector<Error> errors;
    return services.resources.isEmpty()
        ? language::Phrases()
        : language::phrasesOf(services.resources.toStdString(), "experiments",
                              QLocale().name().toStdString(), errors);
}

pages::experiment::ExperimentContext experimentContext(const WindowContext& shared,
                                                       const std::string& protocol)
{
    pages::experiment::ExperimentContext context{
        shared.theme,
        modules::loaded<search::experiment::Module>(),
        {phrasesOfExperiments(shared.services), {}, QLocale().bcp47Name().toStdString()}};
    common::run::EventFormatter::translateVocabulary(context.language.protocol, protocol);
    return context;
}

Result<scenario::parser::Scenario> scenarioInFile(const QString& path)
{
    const auto text = session::scenarioTextOf(path.toStdString());
    return text ? scenario::parser::parseScenario(*text) : text.error();
}

/// Returns the scenario text with a mark that makes it open at its last event.
std::string openingAtEnd(const std::string& text, const Progress& progress)
{
    auto parsed = scenario::parser::parseScenario(text);
    const auto plan = parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
    const auto made = plan ? session::recordScenario(*plan, progress) : plan.error();
    return made ? session::withOpeningEvent(text, *made->trace, made->run->last()) : text;
}

} // namespace

ExperimentCommands::ExperimentCommands(const WindowContext& shared, ActionRegistry& actions,
                                       FileCommands& files, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_window(window)
{
    actions.beginGroup(tr("Run"));
    actions.add("whatIf", tr("What if…"), {Qt::Key_F4}, [this] {
        if (const auto* incident = m_shared.run.selection().incident()) {
            findMitigations(*incident);
            return;
        }
        showError(startExperiment(m_shared.run.session().toScenarioText(),
                                  [](const auto& engine, const auto& text, const auto& progress) {
                                      return engine.designOfRun(text, progress);
                                  }));
    });
    actions.add("experiment", tr("Back to the experiment"), {Qt::SHIFT | Qt::Key_F4},
                [this] { resume(); });
    connect(&files, &FileCommands::aboutToReplaceRun, this, [this] { m_isOfOpenRun = false; });
    connect(&files, &FileCommands::experimentRequested, this, [this](const QString& path) {
        const auto opened = open(path);
        showError(opened);
        if (opened) {
            m_files.addRecent(path);
        }
    });
}

bool ExperimentCommands::isExperiment(const QString& path)
{
    const auto parsed = path.endsWith(QStringLiteral(".scenario")) ? scenarioInFile(path) : Error();
    return parsed && !parsed->experiment.empty();
}

pages::start::LessonPathInfo ExperimentCommands::shippedExperiments(const Services& services)
{
    pages::start::LessonPathInfo path{.title = tr("Experiments"),
                                      .summary =
                                          tr("Which setting is best, and with what confidence?"),
                                      .lessons = {},
                                      .cluster = {false, {1, 2, 3, 4}},
                                      .holdsExperiments = true};
    const auto folder = services.resources + QStringLiteral("/experiments/");
    const auto text = phrasesOfExperiments(services);
    for (const auto& name :
         q(language::readText(folder.toStdString() + "contents.txt")).split(u'\n')) {
        const auto file = folder + name + QStringLiteral(".scenario");
        if (const auto parsed = scenarioInFile(file)) {
            const auto summary = q(text(parsed->summary));
            path.lessons.push_back({.title = q(text(parsed->title)),
                                    .question = summary,
                                    .file = file,
                                    .englishTitle = q(parsed->title),
                                    .summary = summary});
        }
    }
    return path;
}

void ExperimentCommands::refresh()
{
    const auto& run = m_shared.run;
    m_actions.setEnabled(QStringLiteral("whatIf"), true,
                         run.isOpen() && run.trace() && run.abilities().repeat
                             ? QString()
                             : tr("Only a simulation can be rerun with other settings."));
    m_actions["experiment"]->setEnabled(m_results || m_mitigations);
}

bool ExperimentCommands::isUpToDate() const
{
    const auto* study = qobject_cast<ExperimentPage*>(m_page);
    const auto* mitigations = qobject_cast<MitigationPage*>(m_page);
    return (study == nullptr || study->isUpToDate())
        && (mitigations == nullptr || mitigations->isUpToDate());
}

void ExperimentCommands::restoreFrom(const ExperimentCommands& old)
{
    m_results = old.m_results;
    m_mitigations = old.m_mitigations;
    m_isOfOpenRun = old.m_isOfOpenRun;
    refresh();
    if (old.m_page) {
        resume();
    }
}

Result<void> ExperimentCommands::open(const QString& path)
{
    const auto file = path.toStdString();
    return startExperiment(
        session::scenarioTextOf(file),
        [&](const auto& engine, const auto& text,
            const auto& progress) -> Result<search::experiment::ExperimentDesign> {
            const auto design = engine.readDesign(text, file, progress);
            const auto prepared = design ? engine.prepare(*design) : design.error();
            return prepared ? Result<search::experiment::ExperimentDesign>(prepared->design)
                            : prepared.error();
        });
}

void ExperimentCommands::repeatOverSeeds(const session::WhatIfRun& whatIf)
{
    showError(startExperiment(m_shared.run.session().toScenarioText(),
                              [&](const auto& engine, const auto& text, const auto& progress) {
                                  return engine.designOfFork(text, whatIf, progress);
                              }));
}

Result<void> ExperimentCommands::startExperiment(const Result<std::string>& text,
                                                 const DesignFactory& designer)
{
    if (const auto why = ModuleWatch::whyUnavailable(search::experiment::Module::name);
        !why.isEmpty() || !text) {
        return text ? fail(why.toStdString()) : text.error();
    }
    Result<search::experiment::ExperimentDesign> design;
    dialogs::general::ProgressTask work(&m_window, tr("Preparing the experiment…"));
    work.run([&](const Progress& progress) {
        design = designer(modules::loaded<search::experiment::Module>(), *text, progress);
    });
    if (work.cancelled() || !design) {
        return work.cancelled() ? Result<void>() : design.error();
    }
    m_results.reset();
    m_mitigations.reset();
    m_isOfOpenRun = design->file.empty() && !m_shared.run.isRecorded();
    showExperiment(*design);
    return {};
}

void ExperimentCommands::resume()
{
    if (m_results) {
        showExperiment(m_results->experiment.design);
    } else if (m_mitigations) {
        showMitigations();
    }
}

void ExperimentCommands::showExperiment(const search::experiment::ExperimentDesign& design)
{
    auto* page =
        new ExperimentPage(experimentContext(m_shared, design.cluster.protocol), design, m_results);
    connect(page, &ExperimentPage::resultsChanged, this,
            [this](const auto& study) { m_results = study; });
    // The connections are queued, because the handlers may delete the page.
    connect(page, &ExperimentPage::runRequested, this, &ExperimentCommands::openRun,
            Qt::QueuedConnection);
    connect(page, &ExperimentPage::saveRequested, this, &ExperimentCommands::askFile,
            Qt::QueuedConnection);
    showPage(page);
}

void ExperimentCommands::findMitigations(const explain::incidents::Incident& incident)
{
    if (const auto why = ModuleWatch::whyUnavailable(search::experiment::Module::name);
        !why.isEmpty()) {
        return showError(fail(why.toStdString()));
    }
    const auto& branch = m_shared.run.snapshot().branch();
    if (!m_mitigations || m_mitigations->branch.trace != branch.trace
        || m_mitigations->incident != incident) {
        m_mitigations = std::make_shared<pages::experiment::MitigationSearch>(
            pages::experiment::MitigationSearch{branch, incident});
    }
    m_results.reset();
    m_isOfOpenRun = !m_shared.run.isRecorded();
    showMitigations();
}

void ExperimentCommands::showMitigations()
{
    auto* page = new MitigationPage(
        experimentContext(m_shared, m_mitigations->branch.trace->about().card.id), m_mitigations);
    connect(
        page, &MitigationPage::runRequested, this,
        [this](const QString& scenario, const QString& name) { openRun(scenario, name, false); },
        Qt::QueuedConnection);
    showPage(page);
}

void ExperimentCommands::showPage(QWidget* page)
{
    m_page = page;
    connect(
        m_page, &QObject::destroyed, this,
        [this] {
            if (!m_page && !m_shared.run.isOpen()) {
                emit closedWithoutRun();
            }
        },
        Qt::QueuedConnection);
    emit pageOpened(m_page);
}

/// Opens one run of the experiment. If the experiment is based on the open run, the new run becomes
/// a branch, so that no work is lost.
void ExperimentCommands::openRun(const QString& scenario, const QString& name, bool plays)
{
    const auto text = scenario.toStdString();
    if (m_isOfOpenRun) {
        delete m_page;
        emit enteringRun();
        if (plays) {
            m_shared.run.session().addBranch(text, name.toStdString());
        } else {
            m_shared.run.session().runVariant({text, name.toStdString()});
        }
    } else if (!m_files.replaceRun({{},
                                    tr("Starting the run…"),
                                    tr("The run cannot start"),
                                    [&](const Progress& progress) {
                                        return m_shared.services.openText(
                                            plays ? text : openingAtEnd(text, progress));
                                    }})) {
        return;
    }
    m_isOfOpenRun = true;
    m_shared.cursor.setFollowsEnd(true);
    m_shared.run.pollSoon();
    if (plays) {
        QTimer::singleShot(0, this, [this] { m_shared.playback.play(); });
    }
    emit statusReported(tr("%1. Shift+F4 returns to the experiment.").arg(name));
}

void ExperimentCommands::askFile(bool ofResult)
{
    const auto path = dialogs::exports::askSavePath(
        &m_window, ofResult ? tr("Export the result") : tr("Save the experiment"),
        QFileInfo(suggestedFile(m_files.path())).dir().filePath("experiment"),
        ofResult ? tr("Report (*.html);;Chart (*.svg);;Chart (*.png);;Chart "
                      "(*.pdf);;Runs (*.csv);;Runs (*.json)")
                 : tr("Scenarios (*.scenario)"));
    if (const auto* page = qobject_cast<ExperimentPage*>(m_page);
        !path.isEmpty() && page != nullptr) {
        showError(page->write(path));
        if (isExperiment(path)) {
            m_files.addRecent(path);
        }
    }
}

void ExperimentCommands::showError(const Result<void>& done)
{
    if (!done) {
        auto error = done.error();
        error.message = phrasesOfExperiments(m_shared.services)(error.message);
        QMessageBox box(QMessageBox::Warning, tr("Experiments"), common::run::errorText(error),
                        QMessageBox::Ok, &m_window);
        box.setTextFormat(Qt::PlainText);
        box.exec();
    }
}

} // namespace lightcone::window

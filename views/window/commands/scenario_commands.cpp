#include "views/window/commands/scenario_commands.h"

#include "engine/session/runner/recording.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/saving/typed_text.h"
#include "views/common/run/error_text.h"
#include "views/panels/strip/fault_editor.h"
#include "views/window/lesson/lesson_authoring.h"

#include <QFileInfo>

namespace lightcone::window {

using panels::editor::ScenarioDocument;

ScenarioCommands::ScenarioCommands(const WindowContext& shared, ActionRegistry& actions,
                                   FileCommands& files, Stage& stage,
                                   const LessonAuthoring& lessons)
    : QObject(&files)
    , m_shared(shared)
    , m_files(files)
    , m_stage(stage)
    , m_pane(new panels::editor::ScenarioPane(shared.theme, shared.run, &stage))
{
    stage.add({.id = PanelId::Scenario,
               .area = PanelArea::LowerOrSide,
               .title = tr("Scenario"),
               .content = m_pane,
               .offered = true});
    stage.setOffered(PanelId::Scenario, false);
    actions.beginGroup(tr("View"));
    auto* action = actions.add("scenarioText", tr("Scenario te&xt"), {Qt::Key_F3}, [this] {
        if (m_stage.isShown(PanelId::Scenario)) {
            m_stage.setOffered(PanelId::Scenario, false);
        } else {
            m_stage.reveal(PanelId::Scenario);
            m_pane->setFocus();
        }
    });
    action->setCheckable(true);
    connect(&stage, &Stage::arranged, this,
            [this, action] { action->setChecked(m_stage.isShown(PanelId::Scenario)); });

    auto* faults = stage.findChild<panels::strip::FaultEditor*>();
    connect(faults, &panels::strip::FaultEditor::previewChanged, this, [this, faults] {
        const auto preview = faults->preview();
        m_pane->showPreview(preview ? QString::fromStdString(preview->edited.text) : QString(),
                            preview ? static_cast<int>(preview->edited.line) : 0);
        if (faults->state() == panels::strip::FaultEditor::State::Committed) {
            m_files.markWorthKeeping();
        }
    });

    auto& document = m_pane->document();
    files.setEditor(document);
    const auto reveal = [this] { m_stage.reveal(PanelId::Scenario); };
    connect(&files, &FileCommands::typedTextRestored, &document, &ScenarioDocument::restore);
    connect(&files, &FileCommands::typedTextRestored, this, reveal);
    connect(&document, &ScenarioDocument::diverged, this, reveal);
    connect(&document, &ScenarioDocument::editsDiscarded, this, [this, &document] {
        if (std::exchange(m_hasSkippedReload, false)) {
            document.file().retry();
        }
    });
    const auto watch = [this, &document, &lessons] {
        m_hasSkippedReload = false;
        const auto& path = m_files.shownPath();
        const auto can = m_shared.run.abilities();
        const bool isLesson = path == lessons.path() && path != m_files.sessionFile().path;
        const bool follows =
            QFileInfo(path).suffix() == u"scenario" && can.repeat && can.grow && !isLesson;
        document.file().watch(follows ? path : QString());
    };
    connect(&files, &FileCommands::pathChanged, this, watch);
    connect(&files, &FileCommands::saved, this, watch);
    connect(&document.file(), &common::run::FileWatch::fileChanged, this,
            &ScenarioCommands::reload);
    connect(&document, &ScenarioDocument::applied, this, [this, &document] {
        if (std::exchange(m_reloaded, {}) == document.text() && !m_hadWork) {
            m_files.markSaved();
        } else {
            m_files.markWorthKeeping();
        }
    });
    connect(&document, &ScenarioDocument::changed, this, [this, &document] {
        if (document.state() == ScenarioDocument::State::Invalid && document.text() == m_reloaded) {
            m_stage.reveal(PanelId::Scenario);
        }
    });
}

void ScenarioCommands::restoreFrom(const ScenarioCommands& old)
{
    if (old.m_stage.isShown(PanelId::Scenario)) {
        m_stage.reveal(PanelId::Scenario);
    }
    m_pane->document().restoreFrom(old.m_pane->document());
}

/// Reloads the file after it has changed on disk, but never replaces typed text. A plain scenario
/// is applied as an edit, which keeps unsaved work as a branch. A saved session has its own
/// branches, so it replaces the run, unless the run has unsaved work.
void ScenarioCommands::reload(const QString& text)
{
    auto& document = m_pane->document();
    const auto bytes = text.toStdString();
    const bool isSession = !session::readMetadata(bytes).fingerprints.empty()
        || !session::readTypedText(bytes).empty();
    const bool hasWork = m_files.hasUnsavedWork();
    m_hasSkippedReload = false;
    if (m_files.isOpening()) {
        document.file().retry();
    } else if (isSession ? hasWork : m_files.hasUnsavedText()) {
        m_hasSkippedReload = true;
        emit m_files.statusReported(
            tr("%1 has changed on disk. It is not reloaded, because this session has unsaved work.")
                .arg(QFileInfo(document.file().path()).fileName()));
    } else if (!isSession) {
        m_reloaded = text;
        m_hadWork = hasWork;
        m_files.markTextSaved(text);
        document.reload(text, hasWork);
    } else if (const auto plan = session::loadPlan(document.file().path().toStdString()); !plan) {
        emit m_shared.run.actFailed(common::run::errorText(plan.error()));
    } else {
        m_files.open(document.file().path());
    }
}

} // namespace lightcone::window

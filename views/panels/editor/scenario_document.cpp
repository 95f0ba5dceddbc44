#include "views/panels/editor/scenario_document.h"

#include "engine/scenario/parser/reading/all_errors.h"
#include "engine/session/editing/apply_edit.h"
#include "views/common/theme/text.h"

namespace lightcone::panels::editor {

ScenarioDocument::ScenarioDocument(common::run::RunView& run, QObject* parent)
    : QObject(parent)
    , m_run(run)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(300));
    connect(&m_pause, &QTimer::timeout, this, &ScenarioDocument::simulate);
    connect(&run, &common::run::RunView::branchChanged, this,
            &ScenarioDocument::handleBranchChange);
    connect(&run, &common::run::RunView::changed, this, &ScenarioDocument::readRunText);
}

void ScenarioDocument::setShown(bool shown)
{
    m_isShown = shown;
    readRunText();
}

void ScenarioDocument::setState(State state, std::vector<Error> errors)
{
    m_state = state;
    m_errors = std::move(errors);
    emit changed();
}

void ScenarioDocument::startJob(std::function<Job(const Progress&)> work)
{
    if (!m_worker) {
        m_worker = std::make_unique<common::run::Worker<Job>>([](Job& job) {
            job();
            return false;
        });
    }
    m_worker->submit(
        [this, worker = m_worker.get(), generation = ++m_generation, work = std::move(work)] {
            Progress progress;
            progress.cancelled = [worker] { return worker->isSuperseded(); };
            const auto deliver = [this, generation, done = work(progress)] {
                if (done && generation == m_generation) {
                    done();
                }
            };
            QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
        });
}

void ScenarioDocument::cancel()
{
    m_pause.stop();
    ++m_generation;
    if (m_worker) {
        m_worker->submit([] {});
    }
}

void ScenarioDocument::handleBranchChange()
{
    if (const auto awaited = std::exchange(m_awaited, {});
        m_run.trace() && awaited == m_run.trace()->about().scenario) {
        m_typed = m_run.snapshot().current;
        m_readAt = m_run.snapshot().commands;
        if (m_text == m_runText) {
            setState(State::Current, m_errors);
        }
        emit applied();
        return;
    }
    cancel();
    m_typed = {};
    m_readAt.reset();
    setState(m_run.trace() && session::isEditable(m_run.snapshot().branch()) ? State::Current
                                                                             : State::ReadOnly);
}

/// Only a command can change the text of a branch.
void ScenarioDocument::readRunText()
{
    const auto commands = m_run.snapshot().commands;
    if (!m_isShown || hasUnappliedEdits() || std::exchange(m_readAt, commands) == commands) {
        return;
    }
    const auto show = [this](const std::string& text, State state) {
        const auto plain = q(text).remove(u'\r');
        const bool isSame = plain == m_text || plain == m_text + u'\n';
        m_runText = m_text = isSame ? m_text : plain;
        setState(state, isSame ? m_errors : std::vector<Error>());
    };
    if (!m_run.trace() || !session::isEditable(m_run.snapshot().branch())) {
        const auto text = m_run.trace() ? m_run.session().toScenarioText() : fail({});
        show(text ? *text : std::string(), State::ReadOnly);
        return;
    }
    startJob([show, branch = m_run.snapshot().branch()](const Progress& progress) -> Job {
        const auto editor = session::RunEditor::create(session::RunPrefix::from(branch), progress);
        return [show, text = editor ? editor->text() : branch.trace->about().scenario] {
            show(text, State::Current);
        };
    });
}

void ScenarioDocument::edit(const QString& text)
{
    if (!m_run.trace() || !session::isEditable(m_run.snapshot().branch())) {
        return;
    }
    cancel();
    m_text = text;
    if (text == m_runText && m_readAt == m_run.snapshot().commands) {
        setState(State::Current);
    } else {
        m_pause.start();
        setState(State::Running, m_errors);
    }
}

void ScenarioDocument::replace(const QString& text)
{
    m_typed = {};
    edit(text);
}

void ScenarioDocument::simulate()
{
    if (m_awaited && m_run.snapshot().commands < m_run.session().commandsQueued()) {
        m_pause.start(); // the edit before this one is its parent
        return;
    }
    startJob([this, branch = m_run.snapshot().branch(),
              text = m_text.toStdString()](const Progress& progress) -> Job {
        auto errors = scenario::parser::allErrorsIn(text, {});
        if (errors.empty()) {
            const auto run =
                session::runEditedText(session::RunPrefix::from(branch), text, progress);
            if (run) {
                return [this, run] { applyEditedRun(*run); };
            }
            errors.push_back(run.error());
        }
        return [this, errors] { setState(State::Invalid, errors); };
    });
}

void ScenarioDocument::applyEditedRun(const session::EditedRun& edited)
{
    if (!session::applyEdit(
            m_run.session(), m_run.trace(), edited,
            {tr("edited text").toStdString(), m_typed == m_run.snapshot().current})) {
        setState(State::Invalid,
                 {fail(tr("The scenario of this run cannot be edited.").toStdString())});
        return;
    }
    m_awaited = edited.text;
    m_runText = m_text;
    m_errors.clear();
    for (const auto& failure : edited.run.recording.run->failures()) {
        if (failure.line != 0) {
            m_errors.push_back(fail(failure.sentence(), failure.line));
        }
    }
    for (const auto& remark : edited.run.recording.run->warnings()) {
        if (remark.line != 0) {
            m_errors.push_back(fail(remark.text, remark.line));
        }
    }
    m_run.pollSoon();
}

} // namespace lightcone::panels::editor

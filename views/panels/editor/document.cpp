#include "views/panels/editor/document.h"

#include "engine/scenario/parser/reading/all_errors.h"
#include "engine/session/editing/run_editor.h"
#include "views/common/theme/text.h"

namespace lightcone::panels::editor {

Document::Document(common::run::RunView& run, QObject* parent)
    : QObject(parent)
    , m_run(run)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(300));
    connect(&m_pause, &QTimer::timeout, this, &Document::simulate);
    connect(&run, &common::run::RunView::branchChanged, this, &Document::takeBranch);
    connect(&run, &common::run::RunView::changed, this, &Document::read);
}

void Document::setShown(bool shown)
{
    m_isShown = shown;
    read();
}

void Document::report(State state, std::vector<Error> errors)
{
    m_state = state;
    m_errors = std::move(errors);
    emit changed();
}

void Document::start(std::function<Job(const Progress&)> work)
{
    if (!m_worker) {
        m_worker = std::make_unique<common::run::Worker<Job>>([](Job& job) {
            job();
            return false;
        });
    }
    m_worker->order(
        [this, worker = m_worker.get(), generation = ++m_generation, work = std::move(work)] {
            Progress progress;
            progress.cancelled = [worker] { return worker->isStale(); };
            const auto deliver = [this, generation, done = work(progress)] {
                if (done && generation == m_generation) {
                    done();
                }
            };
            QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
        });
}

void Document::cancel()
{
    m_pause.stop();
    ++m_generation;
    if (m_worker) {
        m_worker->order([] {});
    }
}

void Document::takeBranch()
{
    if (const auto awaited = std::exchange(m_awaited, {});
        m_run.trace() && awaited == m_run.trace()->about().scenario) {
        m_typed = m_run.snapshot().current;
        m_readAt = m_run.snapshot().commands;
        if (m_text == m_runText) {
            report(State::Current, m_errors);
        }
        emit applied();
        return;
    }
    cancel();
    m_typed = {};
    m_readAt.reset();
    report(m_run.trace() && session::isEditable(m_run.snapshot().branch()) ? State::Current
                                                                           : State::ReadOnly);
}

/// Only a command can change the text of a branch.
void Document::read()
{
    const auto commands = m_run.snapshot().commands;
    if (!m_isShown || isAhead() || std::exchange(m_readAt, commands) == commands) {
        return;
    }
    const auto show = [this](const std::string& text, State state) {
        const auto plain = q(text).remove(u'\r');
        const bool isSame = plain == m_text || plain == m_text + u'\n';
        m_runText = m_text = isSame ? m_text : plain;
        report(state, isSame ? m_errors : std::vector<Error>());
    };
    if (!m_run.trace() || !session::isEditable(m_run.snapshot().branch())) {
        const auto text = m_run.trace() ? m_run.session().toScenarioText() : fail({});
        show(text ? *text : std::string(), State::ReadOnly);
        return;
    }
    start([show, branch = m_run.snapshot().branch()](const Progress& progress) -> Job {
        const auto editor = session::RunEditor::create(session::RunPrefix::from(branch), progress);
        return [show, text = editor ? editor->text() : branch.trace->about().scenario] {
            show(text, State::Current);
        };
    });
}

void Document::edit(const QString& text)
{
    if (!m_run.trace() || !session::isEditable(m_run.snapshot().branch())) {
        return;
    }
    cancel();
    m_text = text;
    if (text == m_runText && m_readAt == m_run.snapshot().commands) {
        report(State::Current);
    } else {
        m_pause.start();
        report(State::Running, m_errors);
    }
}

void Document::replace(const QString& text)
{
    m_typed = {};
    edit(text);
}

void Document::simulate()
{
    if (m_awaited && m_run.snapshot().commands < m_run.session().commandsQueued()) {
        m_pause.start(); // the edit before this one is its parent
        return;
    }
    start([this, branch = m_run.snapshot().branch(),
           text = m_text.toStdString()](const Progress& progress) -> Job {
        auto errors = scenario::parser::allErrorsIn(text, {});
        if (errors.empty()) {
            const auto run = session::runEditedText(session::RunPrefix::from(branch), text, progress);
            if (run) {
                return [this, run] { keep(*run); };
            }
            errors.push_back(run.error());
        }
        return [this, errors] { report(State::Wrong, errors); };
    });
}

void Document::keep(const session::EditedRun& edited)
{
    if (!session::addEditAsBranch(m_run.session(), m_run.trace(), edited, tr("edited text").toStdString(),
                           m_typed == m_run.snapshot().current)) {
        report(State::Wrong,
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
    m_run.soon();
}

} // namespace lightcone::panels::editor

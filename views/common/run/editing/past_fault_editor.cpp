#include "views/common/run/editing/past_fault_editor.h"

#include "engine/scenario/parser/scenario.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/run_view.h"
#include "views/common/run/selection.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace lightcone::common::run {

PastFaultEditor::PastFaultEditor(RunView& run)
    : m_run(run)
{
    connect(&run, &RunView::changed, this, &PastFaultEditor::advance);
}

bool PastFaultEditor::tryEdit(const std::vector<std::string>& lines, EventId at, bool areRepairs)
{
    if (lines.empty() || !m_run.snapshot().isFreeSimulation) {
        return false;
    }
    const auto& branch = m_run.snapshot().branch();
    const auto& cursor = m_run.cursor();
    const auto time = session::timeOfActAfter(
        branch, at, at == cursor.event() ? cursor.instant() : m_run.timeOf(at));
    if (!time) {
        return false;
    }
    std::vector<faults::actions::Act> acts;
    QStringList texts;
    for (const auto& text : lines) {
        // Leave invalid lines, and lines with a time or a duration, to the session, which reports
        // them.
        const auto line = scenario::parser::parseLine(text, branch.trace->about().card.id);
        const auto* act = line ? std::get_if<faults::actions::Act>(&line->statement) : nullptr;
        if (act == nullptr || line->when || line->length || line->repetition
            || !(areRepairs || session::isEditInThePast(*act))) {
            return false;
        }
        acts.push_back(*act);
        texts << QString::fromStdString(toText(*act));
    }
    if (!isBusy()) {
        m_base = branch;
        m_run.session().pause();
    }
    m_requests.push_back(
        {{.act = acts.front(), .from = *time, .further = {acts.begin() + 1, acts.end()}},
         tr("%1 at %2").arg(texts.join(QStringLiteral(", ")), EventFormatter::instantText(*time))});
    emit m_run.actAccepted();
    emit started();
    emit changed();
    return true;
}

void PastFaultEditor::cancel()
{
    if (!isBusy()) {
        return;
    }
    m_requests.erase(m_requests.begin() + 1, m_requests.end());
    if (m_phase != Phase::Applying) {
        finishRequest();
    }
}

void PastFaultEditor::finishRequest()
{
    m_requests.pop_front();
    m_phase = Phase::Pausing;
    m_result.reset();
    m_percent = 0;
    ++m_generation;
    if (m_worker) {
        m_worker->submit([] { });
    }
    m_base = isBusy() ? m_run.snapshot().branch() : session::Branch{};
    emit changed();
    advance();
}

/// Advances the first queued edit by one phase, if the session and the worker are ready.
void PastFaultEditor::advance()
{
    if (!isBusy()) {
        return;
    }
    if (m_run.trace() != m_base.trace) {
        const bool hasArrived = m_phase == Phase::Applying && m_run.trace()
            && m_run.trace()->about().scenario == (*m_result)->text;
        if (hasArrived) {
            const auto from = m_requests.front().edit.from;
            m_run.cursor().setEvent(
                std::min(trace::eventAt(*m_run.trace(), from), EventId(m_run.eventCount())),
                std::min(from, m_run.now()));
        } else {
            m_requests.resize(1); // the requests belong to a run that is no longer shown
        }
        finishRequest();
        return;
    }
    const auto& snapshot = m_run.snapshot();
    if (m_phase == Phase::Simulating || snapshot.commands < m_run.session().commandsQueued()) {
        return;
    }
    if (m_phase == Phase::Applying) {
        finishRequest(); // the session has refused the edit, and reports why
    } else if (snapshot.running) {
        m_run.session().pause();
        m_run.pollSoon();
    } else if (m_phase == Phase::Simulated && snapshot.branch().events == m_base.events
               && snapshot.branch().now == m_base.now) {
        apply();
    } else {
        // Starts the simulation, or repeats it if the user has extended the run in the meantime.
        simulate();
    }
}

void PastFaultEditor::simulate()
{
    using Job = std::function<void()>;
    if (!m_worker) {
        m_worker = std::make_unique<Worker<Job>>([](Job& job) {
            job();
            return false;
        });
    }
    m_phase = Phase::Simulating;
    m_base = m_run.snapshot().branch();
    const auto post = [this, generation = ++m_generation](Job update) {
        const auto ifCurrent = [this, generation, update = std::move(update)] {
            if (generation == m_generation) {
                update();
            }
        };
        QMetaObject::invokeMethod(this, ifCurrent, Qt::QueuedConnection);
    };
    m_worker->submit([this, post, worker = m_worker.get(), base = m_base,
                      edit = m_requests.front().edit] {
        int reported = 0;
        Progress progress;
        progress.cancelled = [worker] { return worker->isSuperseded(); };
        const auto editor = session::RunEditor::create(session::RunPrefix::from(base), progress);
        progress.report = [&](double share) {
            if (const auto percent = static_cast<int>(100 * share); percent > reported) {
                reported = percent;
                post([this, percent] {
                    m_percent = percent;
                    emit changed();
                });
            }
        };
        const Result<session::EditedRun> edited =
            editor ? editor->apply(edit, progress) : editor.error();
        post([this, edited] {
            m_result = edited;
            m_phase = Phase::Simulated;
            advance();
        });
    });
}

void PastFaultEditor::apply()
{
    const auto& result = *m_result;
    if (result
        && session::applyEdit(m_run.session(), m_base.trace, *result, {name().toStdString()})) {
        m_phase = Phase::Applying;
        // The selection's event numbers would refer to other events in the edited run.
        m_run.selection().truncate(0);
        m_run.pollSoon();
        emit changed();
        return;
    }
    const auto why = result ? tr("its branch no longer exists")
                            : errorMessage(result.error(), m_base.trace->about().card.id);
    const auto sentence = tr("Cannot apply “%1”: %2.").arg(name(), why);
    finishRequest();
    emit m_run.actFailed(sentence);
}

} // namespace lightcone::common::run

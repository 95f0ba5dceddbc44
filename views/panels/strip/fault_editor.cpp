#include "views/panels/strip/fault_editor.h"

#include "engine/session/editing/apply_edit.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/selection.h"
#include "views/common/theme/text.h"

#include <QElapsedTimer>

#include <atomic>

namespace lightcone::panels::strip {

namespace {

/// A newer draft cancels a running simulation only after this time. Short runs therefore update
/// while the mouse moves, and long runs update when the mouse stops.
constexpr qint64 followMilliseconds = 200;

} // namespace

struct FaultEditor::EditContext
{
    session::Branch branch;
    render::StripBar bar;
    NodeId movableNode{};
    render::Vocabulary vocabulary;
    Instant cursor{};
    bool followsEnd = false;
    std::atomic<bool> isCancelled = false;

    // Only the worker thread uses the next two members.
    std::optional<session::RunEditor> editor;
    explain::incidents::RunImpact cost;

    [[nodiscard]] session::FaultEdit editOf(const FaultDraft& draft) const
    {
        if (!bar.fault) {
            return session::AddFault{.act = draft.act.value_or(bar.act),
                                     .from = draft.from,
                                     .to = draft.to == draft.from ? std::nullopt : draft.to,
                                     .repetition = draft.repetition,
                                     .closesConnections = draft.closesConnections};
        }
        if (draft.isDeleted) {
            return session::DeleteFault{bar.fault};
        }
        session::ChangeFault change{bar.fault,   draft.from,    draft.to,
                                    movableNode, draft.newNode, draft.act};
        if (draft.repetition != bar.repetition) {
            change.repetition = draft.repetition.value_or(faults::actions::Repetition{});
        }
        if (draft.closesConnections != bar.closesConnections) {
            change.closesConnections = draft.closesConnections;
        }
        return change;
    }

    /// Describes the most important impact metrics that the edit changes, as "before → after".
    [[nodiscard]] std::string changeTo(const explain::incidents::Impact& impact) const
    {
        constexpr int maxFigures = 3;
        std::string text;
        int count = 0;
        for (const auto column : explain::incidents::allImpactMetrics) {
            const auto before = explain::incidents::metricText(cost.impact, column,
                                                               branch.trace->about(), vocabulary);
            const auto after =
                explain::incidents::metricText(impact, column, branch.trace->about(), vocabulary);
            if (before != after && count++ < maxFigures) {
                text += (text.empty() ? "" : " · ") + before.first + " " + before.second + " → "
                    + after.second;
            }
        }
        return text;
    }

    DraftResult simulate(const FaultDraft& draft, bool isFinal, const Progress& progress)
    {
        if (!editor) {
            const auto run = session::RunPrefix::from(branch);
            auto made = session::RunEditor::create(
                run, {progress.report, [this] { return isCancelled.load(); }});
            if (!made) {
                return {.draft = draft, .error = made.error().message};
            }
            editor = std::move(*made);
            cost = explain::incidents::runImpactOf(run.trace(), run.end, std::nullopt);
        }
        auto edited = isFinal ? editor->apply(editOf(draft), progress)
                              : editor->preview(editOf(draft), progress);
        if (!edited) {
            return {.draft = draft, .error = edited.error().message};
        }
        DraftResult result{draft, std::move(*edited)};
        result.cost = explain::incidents::runImpactOf(result.edited.run.trace(),
                                                      result.edited.run.end, cost.slowAfter);
        result.costChange = changeTo(result.cost.impact);
        auto state = result.edited.states->at(trace::eventAt(result.edited.run.trace(), cursor));
        state.now = cursor;
        result.state = std::make_shared<const trace::ClusterState>(std::move(state));
        return result;
    }
};

FaultEditor::FaultEditor(common::run::RunView& run, QObject* parent)
    : QObject(parent)
    , m_run(run)
    , m_worker([this](const DraftJob& order) { return order.editContext && runJob(order); })
{
    connect(&run, &common::run::RunView::actAccepted, this, &FaultEditor::cancel);
    connect(&run, &common::run::RunView::branchChanged, this, &FaultEditor::followRun);
    connect(&run, &common::run::RunView::eventsAppended, this, [this] {
        if (m_state == State::Committed) {
            cancel();
        }
    });
}

FaultEditor::~FaultEditor()
{
    if (m_editContext) {
        m_editContext->isCancelled = true;
    }
}

bool FaultEditor::canEdit() const
{
    return m_run.trace() && m_run.eventCount() > 0
        && session::isEditable(m_run.snapshot().branch());
}

bool FaultEditor::canEdit(const render::StripBar& bar) const
{
    return bar.fault && bar.isInjected && canEdit();
}

FaultDraft FaultEditor::original() const
{
    return {.from = m_bar.from,
            .to = m_bar.to,
            .closesConnections = m_bar.closesConnections,
            .repetition = m_bar.repetition};
}

session::FaultFormModel FaultEditor::modelOf(session::FaultValues values) const
{
    const auto& about = m_run.trace()->about();
    std::vector<NodeId> members;
    for (const auto& member : about.members) {
        members.push_back(member.id);
    }
    return {about, members, std::move(values)};
}

std::vector<NodeId> FaultEditor::replacementNodes(const render::StripBar& bar) const
{
    return canEdit(bar) ? modelOf(valuesOf(bar)).replacementNodes() : std::vector<NodeId>();
}

FaultDraft FaultEditor::assignedTo(FaultDraft draft, NodeId node) const
{
    draft.newNode = std::ranges::contains(m_replacementNodes, node) ? node : NodeId{};
    return draft;
}

bool FaultEditor::begin(const render::StripBar& bar)
{
    if (isActive() || !canEdit()) {
        return false;
    }
    m_bar = bar;
    cancel();
    m_run.session().pause();
    m_editContext = std::make_shared<EditContext>();
    m_editContext->branch = m_run.snapshot().branch();
    m_editContext->bar = m_bar;
    m_editContext->movableNode = m_bar.fault ? modelOf(valuesOf(m_bar)).movableNode() : NodeId{};
    m_replacementNodes = replacementNodes(m_bar);
    m_editContext->cursor = m_run.cursor().instant();
    m_editContext->followsEnd = m_run.cursor().followsEnd();
    common::run::EventFormatter::translateVocabulary(m_editContext->vocabulary,
                                                     m_run.trace()->about().card.id);
    m_draft = original();
    m_state = State::Editing;
    emit editStarted();
    emit changed();
    return isEditing(); // a receiver may have cancelled the edit
}

void FaultEditor::update(const FaultDraft& draft)
{
    if (isEditing() && draft != m_draft) {
        m_draft = draft;
        m_worker.submit({m_editContext, draft, false, std::exchange(m_outdated, nullptr)});
        emit changed();
    }
}

void FaultEditor::commit(OnError onError)
{
    m_onError = onError;
    if (isEditing() && m_draft == original()) {
        cancel();
    } else if (isEditing()) {
        m_state = State::Committing;
        m_worker.submit({m_editContext, m_draft, true, std::exchange(m_outdated, nullptr)});
        emit changed();
    }
}

void FaultEditor::cancel()
{
    if (std::exchange(m_state, State::Idle) == State::Idle) {
        return;
    }
    std::exchange(m_editContext, nullptr)->isCancelled = true;
    m_awaitsBranch = false;
    m_percent.reset();
    m_outdated.reset();
    auto outdated = std::exchange(m_result, nullptr);
    emit previewChanged();
    emit changed();
    m_worker.submit({.outdated = std::move(outdated)});
}

DraftResultPtr FaultEditor::preview() const
{
    return isActive() && m_result && m_result->error.empty() ? m_result : nullptr;
}

QString FaultEditor::errorText() const
{
    return m_result && !m_result->error.empty() && m_run.trace()
        ? common::run::errorMessage(fail(m_result->error), m_run.trace()->about().card.id)
        : QString();
}

/// Handles a new trace. The edit of a narrated scenario arrives as if another run was opened, so it
/// is recognised by its scenario text.
void FaultEditor::followRun()
{
    if (!std::exchange(m_awaitsBranch, false) || !m_run.trace()
        || m_run.trace()->about().scenario != m_result->edited.text) {
        return cancel();
    }
    m_state = State::Committed;
    // Move the cursor, because its event number refers to another time in the edited run.
    if (!m_editContext->followsEnd) {
        m_run.cursor().setEvent(std::min(m_result->state->event, EventId(m_run.eventCount())),
                                std::min(m_editContext->cursor, m_run.now()));
    }
    emit previewChanged();
    emit changed();
}

bool FaultEditor::runJob(const DraftJob& order)
{
    const auto post = [&](auto action) {
        QMetaObject::invokeMethod(
            this,
            [this, job = order.editContext, action = std::move(action)] {
                if (job == m_editContext) {
                    action();
                }
            },
            Qt::QueuedConnection);
    };
    QElapsedTimer timer;
    timer.start();
    int reported = -1;
    Progress progress;
    progress.report = [&](double share) {
        const auto percent = static_cast<int>(100 * share);
        if (timer.hasExpired(followMilliseconds) && std::exchange(reported, percent) != percent) {
            post([this, percent] {
                m_percent = percent;
                emit changed();
            });
        }
    };
    progress.cancelled = [&] {
        return order.editContext->isCancelled
            || (timer.hasExpired(followMilliseconds) && m_worker.isSuperseded());
    };
    auto result = std::make_shared<const DraftResult>(
        order.editContext->simulate(order.draft, order.isFinal, progress));
    if (result->error.empty() || !progress.cancelled()) {
        post([this, result, isFinal = order.isFinal] { receiveResult(result, isFinal); });
    }
    return false;
}

void FaultEditor::receiveResult(const DraftResultPtr& result, bool isFinal)
{
    m_outdated = std::exchange(m_result, result);
    m_percent.reset();
    if (isFinal && !result->error.empty() && m_onError == OnError::KeepEditing) {
        m_state = State::Editing;
    } else if (isFinal) {
        m_awaitsBranch = result->error.empty()
            && session::applyEdit(m_run.session(), m_editContext->branch.trace, result->edited,
                                  {stepName().toStdString()});
        if (!m_awaitsBranch) {
            const auto why =
                result->error.empty() ? tr("its branch no longer exists") : errorText();
            cancel();
            emit failed(tr("The run was not changed: %1.").arg(why));
            return;
        }
        // The selection's event numbers refer to other events in the edited run.
        m_run.selection().truncate(0);
        m_run.pollSoon();
    }
    emit previewChanged();
    emit changed();
}

QString FaultEditor::stepName() const
{
    auto values = valuesOf(m_bar);
    if (!m_bar.fault) {
        values.act = m_draft.act.value_or(m_bar.act);
        values.closesConnections = m_draft.closesConnections;
    }
    const auto model = modelOf(std::move(values));
    const auto english = model.nounOf(model.originalForm());
    auto noun = common::run::EventFormatter::protocolText(m_run.trace()->about(), english);
    if (noun == q(english)) {
        noun[0] = noun[0].toLower();
    }
    const auto target = q(model.targetTextOf(model.originalForm()));
    const auto fault =
        target.isEmpty() ? tr("the %1").arg(noun) : tr("the %1 of %2").arg(noun, target);

    const auto old = original();
    const bool changesValues = m_draft.act || m_draft.repetition != old.repetition
        || m_draft.closesConnections != old.closesConnections;
    const bool moves =
        m_draft.newNode || (m_draft.from != old.from && (m_draft.to != old.to || !old.to));
    return (!m_bar.fault            ? tr("Add %1")
                : m_draft.isDeleted ? tr("Delete %1")
                : changesValues     ? tr("Change %1")
                : moves             ? tr("Move %1")
                                    : tr("Resize %1"))
        .arg(fault);
}

} // namespace lightcone::panels::strip

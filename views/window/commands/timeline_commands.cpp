#include "views/window/commands/timeline_commands.h"

#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/stepping/act_menus.h"
#include "views/common/theme/text.h"
#include "views/window/stage/fault_strip_pane.h"

#include <QDialogButtonBox>
#include <QInputDialog>
#include <QLabel>
#include <QListWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::window {

namespace {

/// Returns the names that the user ticks, or nullopt if the user cancels. Ticking one row applies
/// to all selected rows.
std::optional<QStringList> askSome(QWidget& parent, const QString& question,
                                   const QStringList& names, const QStringList& ticked)
{
    QDialog dialog(&parent);
    dialog.setWindowTitle(QStringLiteral("Lightcone"));
    auto* list = new QListWidget(&dialog);
    list->setAccessibleName(question);
    list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    for (const auto& name : names) {
        list->addItem(name);
        list->item(list->count() - 1)
            ->setCheckState(ticked.contains(name) ? Qt::Checked : Qt::Unchecked);
    }
    QObject::connect(list, &QListWidget::itemChanged, list, [list](const QListWidgetItem* item) {
        const QSignalBlocker quiet(list);
        for (auto* other : item->isSelected() ? list->selectedItems() : QList<QListWidgetItem*>()) {
            other->setCheckState(item->checkState());
        }
    });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, &dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(&dialog);
    column->addWidget(new QLabel(question, &dialog));
    column->addWidget(list);
    column->addWidget(buttons);
    if (dialog.exec() != QDialog::Accepted) {
        return std::nullopt;
    }
    QStringList chosen;
    for (int row = 0; row < list->count(); ++row) {
        if (list->item(row)->checkState() == Qt::Checked) {
            chosen << names[row];
        }
    }
    return chosen;
}

QStringList typeNames(const render::MessageTypes& types)
{
    QStringList names;
    for (const auto& type : types) {
        names << q(type);
    }
    return names;
}

} // namespace

TimelineCommands::TimelineCommands(const WindowContext& shared, ActionRegistry& actions,
                                   panels::timeline::Canvas& canvas)
    : QObject(&canvas)
    , m_shared(shared)
    , m_actions(actions)
    , m_canvas(canvas)
{
    actions.add("zoomToFit", tr("Zoom to fit"), {}, [this] { m_canvas.fit(); });
    actions.add("stepsAxis", tr("Switch between steps and time"), {},
                [this] { m_canvas.chooseSteps(!m_canvas.showsSteps()); });
    const auto turn = [this](render::ClockKind clocks) {
        m_canvas.chooseClocks(m_canvas.clocks() == clocks ? render::ClockKind::None : clocks);
    };
    actions.add("lamportClocks", tr("Show or hide Lamport clocks"), {},
                [turn] { turn(render::ClockKind::Lamport); });
    actions.add("vectorClocks", tr("Show or hide vector clocks"), {},
                [turn] { turn(render::ClockKind::Vector); });
    actions.add("hideTypes", tr("Hide message types…"), {}, [this] { askHiddenTypes(); });
    actions.add("foldNodes", tr("Fold nodes into one lane…"), {}, [this] { askFoldedNodes(); });
    actions.add("foldQuiet", tr("Fold all quiet intervals"), {}, [this] { foldIdleTime({}); });
    actions.add("showAll", tr("Show everything again"), {}, [this] { m_canvas.showEverything(); });
    actions.add("note", tr("Add a note at this event…"), {Qt::CTRL | Qt::Key_T},
                [this] { askAnnotationText(m_shared.cursor.event(), {}); });
    actions.add("arrow", tr("Draw an arrow from this event"), {Qt::CTRL | Qt::SHIFT | Qt::Key_T},
                [this] { beginArrow(m_shared.cursor.event()); });
    canvas.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&canvas, &QWidget::customContextMenuRequested, this, [this](QPoint at) {
        if (m_shared.run.trace()) {
            QMenu menu(&m_canvas);
            fillContextMenu(menu, at);
            menu.exec(m_canvas.mapToGlobal(at));
        }
    });
    connect(&canvas, &panels::timeline::Canvas::eventPicked, this, [this](EventId to) {
        askAnnotationText(*m_arrowFrom, to == *m_arrowFrom ? EventId{} : to);
    });
    connect(&canvas, &panels::timeline::Canvas::annotationOpened, this,
            &TimelineCommands::askAnnotationText);
    connect(&canvas, &panels::timeline::Canvas::viewChanged, this, &TimelineCommands::refresh);
    connect(&shared.cursor, &common::theme::Cursor::changed, this, &TimelineCommands::refresh);
    refresh();
}

void TimelineCommands::refresh()
{
    const bool open = m_shared.run.trace() && m_canvas.renderedTimeline();
    for (const auto* id : {"zoomToFit", "stepsAxis", "lamportClocks", "vectorClocks", "hideTypes",
                           "foldNodes", "foldQuiet"}) {
        m_actions[id]->setEnabled(open);
    }
    for (const auto* id : {"note", "arrow"}) {
        m_actions[id]->setEnabled(open && m_shared.cursor.event());
    }
    m_actions["showAll"]->setEnabled(m_canvas.hasHiddenParts());
}

void TimelineCommands::addCommandsOfTarget(QMenu& menu, const render::HitTarget& target)
{
    using Kind = render::HitTarget::Kind;
    auto& run = m_shared.run;
    if ((target.kind == Kind::Message || target.kind == Kind::Choice) && run.hasEvent(target.event)
        && run.acceptsActs() && !run.showsRealNodes()
        && common::run::EventProvenance::readOnlyReason(run.trace()).isEmpty()) {
        common::run::ActMenus::addMessageCommands(menu, run, target.event);
        menu.addSeparator();
    }
}

void TimelineCommands::fillContextMenu(QMenu& menu, QPoint at)
{
    using Kind = render::HitTarget::Kind;
    const auto subject = m_canvas.subjectAt(at);
    const auto event = m_canvas.eventAt(at);
    const auto trace = m_shared.run.trace();
    addCommandsOfTarget(menu, subject);
    const auto& checks = m_shared.run.snapshot().checks;
    const auto& linearizability = m_shared.run.linearizability();
    if ((linearizability && linearizability->verdict.isViolated())
        || std::ranges::any_of(checks,
                               [](const auto& each) { return each.verdict.isViolated(); })) {
        menu.addAction(m_actions["shrink"]);
        menu.addSeparator();
    }
    if (auto* strip = m_canvas.window()->findChild<FaultStripPane*>()) {
        strip->addLaneCommands(menu, at);
    }
    if (auto& seen = m_shared.run.perspective();
        subject.kind == Kind::Lane && subject.node != render::clientsLane && seen.isAvailable()) {
        menu.addAction(
            tr("As seen by %1").arg(escapeMnemonics(q(trace->about().nameOf(subject.node)))), this,
            [&seen, node = subject.node] { seen.setObserver(node); });
    }
    if (subject.kind == Kind::Annotation) {
        menu.addAction(tr("Edit text…"), this,
                       common::run::guardedByTrace(m_shared.run, [this, subject] {
                           askAnnotationText(subject.event, subject.last);
                       }));
        menu.addAction(tr("Remove"), this, [this, trace, subject] {
            trace->annotations().remove(subject.event, subject.last);
            m_canvas.redraw();
        });
    } else if (event && subject.kind != Kind::Choice) {
        menu.addAction(m_actions["note"]->text(), this,
                       common::run::guardedByTrace(
                           m_shared.run, [this, event] { askAnnotationText(event, {}); }));
        menu.addAction(
            m_actions["arrow"]->text(), this,
            common::run::guardedByTrace(m_shared.run, [this, event] { beginArrow(event); }));
    }
    menu.addSeparator();
    if (subject.kind == Kind::Message && event && (*trace)[subject.event].payload) {
        const std::string type((*trace)[subject.event].payload->name());
        menu.addAction(tr("Hide all %1").arg(escapeMnemonics(q(type))), this, [this, type] {
            auto hidden = m_canvas.hiddenTypes();
            hidden.insert(type);
            m_canvas.hideTypes(std::move(hidden));
        });
    }
    menu.addActions({m_actions["hideTypes"], m_actions["foldNodes"]});
    if (!m_canvas.showsSteps()) {
        menu.addAction(tr("Fold this quiet interval"), this,
                       [this, around = m_canvas.scale().at(at.x())] { foldIdleTime(around); });
        menu.addAction(m_actions["foldQuiet"]);
    }
    menu.addActions({m_actions["showAll"], m_actions["zoomToFit"]});
}

void TimelineCommands::askHiddenTypes()
{
    const auto chosen =
        askSome(m_canvas, tr("Hide these message types:"),
                typeNames(m_canvas.renderedTimeline()->types), typeNames(m_canvas.hiddenTypes()));
    if (chosen) {
        render::MessageTypes hidden;
        for (const auto& name : *chosen) {
            hidden.insert(name.toStdString());
        }
        m_canvas.hideTypes(std::move(hidden));
    }
}

void TimelineCommands::askFoldedNodes()
{
    const auto trace = m_shared.run.trace();
    const auto shown = m_canvas.pictureOptions().timelineOptions;
    QStringList names;
    std::vector<NodeId> members;
    for (const auto& member : trace->about().members) {
        if (std::ranges::contains(m_canvas.renderedTimeline()->lanes, shown.laneOf(member.id))) {
            names << q(trace->about().nameOf(member.id));
            members.push_back(member.id);
        }
    }
    if (const auto chosen = askSome(
            m_canvas, tr("Fold these nodes into one lane (select several and press Space):"), names,
            {})) {
        std::erase_if(members, [&](NodeId node) {
            return !chosen->contains(q(trace->about().nameOf(node)));
        });
        m_canvas.foldNodes(std::move(members));
    }
}

/// Folds the quiet interval that contains `around`, or all quiet intervals if `around` is not set.
void TimelineCommands::foldIdleTime(std::optional<Instant> around)
{
    auto folds = render::quietIntervals(*m_shared.run.trace(), EventId(m_shared.run.eventCount()));
    const auto isWanted = [&](const render::FoldedInterval& fold) {
        return !around || (fold.from <= *around && *around <= fold.to);
    };
    if (std::ranges::none_of(folds, isWanted)) {
        emit statusReported(
            tr("Nothing to fold: a quiet interval needs 60 ms without a request, fault, note "
               "or role change."));
        return;
    }
    std::erase_if(folds, [&](const render::FoldedInterval& fold) {
        return !isWanted(fold)
            && !std::ranges::contains(m_canvas.scale().folds, fold.from,
                                      &render::FoldedInterval::from);
    });
    m_canvas.foldTime(std::move(folds));
}

void TimelineCommands::beginArrow(EventId from)
{
    *m_arrowFrom = from;
    m_canvas.startPicking();
    emit statusReported(
        tr("Click the arrow's target event, or go to it and press Enter. Esc cancels."));
}

void TimelineCommands::askAnnotationText(EventId event, EventId to)
{
    const auto trace = m_shared.run.trace();
    if (std::max(event, to).value > m_shared.run.eventCount()) {
        return; // a lesson has hidden the event while the menu was open
    }
    auto& all = trace->annotations();
    QString text;
    for (const auto& each : all.upTo(EventId(trace->size()))) {
        text = each.event == event && each.to == to ? q(each.text) : text;
    }
    auto question = to ? tr("Arrow label (optional):") : tr("Note (leave empty to remove it):");
    while (true) {
        bool accepted = false;
        text = QInputDialog::getText(&m_canvas, to ? tr("Arrow") : tr("Note"), question,
                                     QLineEdit::Normal, text, &accepted)
                   .trimmed();
        if (accepted && text.isEmpty() && !to) {
            all.remove(event, to);
        } else if (accepted && !all.put({event, to, text.toStdString()})) {
            question = tr("A run keeps at most 10,000 notes of 4,000 bytes each:");
            continue;
        }
        break;
    }
    m_canvas.redraw();
}

} // namespace lightcone::window

#include "views/window/commands/figure_commands.h"

#include "views/common/run/error_text.h"
#include "views/common/run/selection.h"
#include "views/panels/timeline/sequence_diagram_view.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace lightcone::window {

FigureCommands::FigureCommands(const WindowContext& shared, ActionRegistry& actions,
                               QWidget& window, const QWidget& requests,
                               const panels::timeline::Canvas& canvas)
    : QObject(&window)
    , m_shared(shared)
    , m_requests(requests)
    , m_canvas(canvas)
    , m_withClients(actions.add("copyClients", tr("Include clients in the picture"), {}, [] { }))
    , m_withNotes(actions.add("copyNotes", tr("Include notes in the picture"), {}, [] { }))
{
    for (auto* action : {m_withClients, m_withNotes}) {
        action->setCheckable(true);
        action->setChecked(true);
    }
    auto* picture = actions.add("copyFigure", tr("Copy as a picture"), {Qt::CTRL | Qt::Key_C},
                                [this] { copy({}); });
    auto* mermaid = actions.add("copyMermaid", tr("Copy as Mermaid"), {}, [this] {
        copy(dialogs::exports::ExportOfferFactory::mermaidFormat());
    });
    const auto refresh = [this, picture, mermaid] {
        const auto& selection = m_shared.run.selection();
        const bool hasSelection =
            selection.request() || selection.episode() || selection.incident() != nullptr;
        const bool hasTimeline = m_shared.run.isOpen() && m_canvas.renderedTimeline() != nullptr;
        mermaid->setEnabled(hasSelection);
        picture->setEnabled(hasSelection || hasTimeline);
        for (auto* action : {m_withClients, m_withNotes}) {
            action->setEnabled(!hasSelection && hasTimeline && !m_canvas.showsOverview());
        }
    };
    connect(&shared.run, &common::run::RunView::selectionChanged, this, refresh);
    connect(&shared.run, &common::run::RunView::branchChanged, this, refresh);
    connect(&canvas, &panels::timeline::Canvas::viewChanged, this, refresh);
    refresh();
    QCoreApplication::instance()->installEventFilter(this);
}

/// Decides which widget gets the Copy shortcut. Lists and widgets with selected text keep it for
/// their own content.
bool FigureCommands::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride
        || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Copy)) {
        return false;
    }
    if (watched != parent()) {
        // A text field would consume the shortcut even if no text is selected.
        const auto* field = qobject_cast<QLineEdit*>(watched);
        return field != nullptr && !field->hasSelectedText();
    }
    const auto* focus = static_cast<QWidget*>(watched)->focusWidget();
    event->setAccepted(
        focus != nullptr && !m_requests.isAncestorOf(focus)
        && qobject_cast<const panels::timeline::SequenceDiagramView*>(focus) == nullptr
        && (focus->property("hasSelectedText").toBool()
            || (focus->inherits("QAbstractScrollArea") && !focus->inherits("QScrollArea"))));
    return event->isAccepted();
}

/// Returns a job for the handout of all choices, or else of the range that the timeline shows.
dialogs::exports::ExportJob FigureCommands::timelineJob() const
{
    const auto& shown = m_canvas.renderedTimeline();
    const auto trace = m_shared.run.trace();
    if (!shown || shown->trace != trace) {
        return {};
    }
    const dialogs::exports::ExportOfferFactory make(m_shared.theme, m_shared.run,
                                                    m_shared.services.resources);
    dialogs::exports::ExportOptions range{.last = EventId(m_shared.run.eventCount())};
    if (!make.isSteppedRun()) {
        limitToTimes(range, *trace, m_canvas.scale().first, m_canvas.scale().last());
    }
    auto timeline = m_canvas.pictureOptions();
    timeline.showsClients = m_withClients->isChecked();
    timeline.timelineOptions.showsNotes = m_withNotes->isChecked();
    // A picture of idle time has no event, so it shows the last event before that time.
    range.first = std::min(range.first, range.last);
    return make.handoutJob(std::move(timeline), range);
}

void FigureCommands::copy(const dialogs::exports::FileFormat& format)
{
    const auto offer =
        dialogs::exports::ExportOfferFactory(m_shared.theme, m_shared.run).selectionOffer();
    auto job = offer ? offer->prepare({format}) : timelineJob();
    if (!job) {
        return;
    }
    delete m_newest;
    m_newest = new QObject(this);
    new dialogs::exports::BackgroundJob(
        dialogs::exports::withPreviewImage(std::move(job), m_shared.theme), m_shared.run, *m_newest,
        [this](const Result<dialogs::exports::ExportOutput>& product) {
            if (product) {
                dialogs::exports::copyToClipboard(*product);
                emit statusReported(tr("Copied the diagram to the clipboard."));
            } else {
                emit m_shared.run.actFailed(common::run::errorText(product.error()));
            }
        });
}

} // namespace lightcone::window

#include "views/window/commands/figure_commands.h"

#include "views/common/run/error_text.h"
#include "views/common/run/selection.h"
#include "views/common/theme/text.h"
#include "views/panels/timeline/sequence_diagram_view.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace lightcone::window {

FigureCommands::FigureCommands(const WindowContext& shared, ActionRegistry& actions,
                               QWidget& window, const QWidget& requests)
    : QObject(&window)
    , m_shared(shared)
    , m_requests(requests)
{
    auto* picture = actions.add("copyFigure", tr("Copy as a picture"), {Qt::CTRL | Qt::Key_C},
                                [this] { copy({}); });
    auto* mermaid = actions.add("copyMermaid", tr("Copy as Mermaid"), {}, [this] {
        copy(dialogs::exports::ExportOfferFactory::mermaidFormat());
    });
    const auto refresh = [this, picture, mermaid] {
        const auto& selection = m_shared.run.selection();
        for (auto* action : {picture, mermaid}) {
            action->setEnabled(selection.request() || selection.episode()
                               || selection.incident() != nullptr);
        }
    };
    connect(&shared.run, &common::run::RunView::selectionChanged, this, refresh);
    connect(&shared.run, &common::run::RunView::branchChanged, this, refresh);
    refresh();
    QCoreApplication::instance()->installEventFilter(this);
}

/// Lists and selected texts keep the key for their own content.
bool FigureCommands::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride
        || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Copy)) {
        return false;
    }
    if (watched != parent()) {
        // A text field would take the key even with nothing to copy.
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

void FigureCommands::copy(const dialogs::exports::FileFormat& format)
{
    const auto offer =
        dialogs::exports::ExportOfferFactory(m_shared.theme, m_shared.run).selectionOffer();
    if (!offer) {
        return;
    }
    delete m_newest;
    m_newest = new QObject(this);
    new dialogs::exports::BackgroundJob(
        dialogs::exports::withPreviewImage(offer->prepare({format}), m_shared.theme), m_shared.run,
        *m_newest, [this](const Result<dialogs::exports::ExportOutput>& product) {
            if (product) {
                dialogs::exports::copyToClipboard(*product);
                emit statusReported(tr("Copied the diagram to the clipboard."));
            } else {
                emit m_shared.run.actFailed(common::run::errorText(product.error()));
            }
        });
}

} // namespace lightcone::window

#include "views/window/commands/export_commands.h"

#include "views/common/run/files/file_access.h"
#include "views/common/run/queries/search_query.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/panels/charts/chart_frame.h"
#include "views/panels/charts/chart_topic.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/commands/figure_commands.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/stage/filter_bar.h"

#include <QDir>
#include <QFileInfo>
#include <QPointer>

#include <algorithm>
#include <iterator>

namespace lightcone::window {

ExportCommands::ExportCommands(const WindowContext& shared, ActionRegistry& actions,
                               FileCommands& files, PanelSet& panels, QWidget& window)
    : QObject(&window)
    , m_shared(shared)
    , m_actions(actions)
    , m_files(files)
    , m_panels(panels)
    , m_window(window)
{
    actions.add("export", tr("&Export…"),
                // Text fields use Ctrl+E to go to the end.
                {Qt::CTRL | Qt::SHIFT | Qt::Key_E, Qt::CTRL | Qt::Key_E}, [this] { askExport(); });
    actions.add("exportTrace", tr("Export trace…"), {}, [this] {
        askExport().selectOffer(dialogs::exports::ExportOfferFactory::traceTitle());
    });
}

void ExportCommands::refresh()
{
    for (const auto* id : {"export", "exportTrace"}) {
        m_actions[id]->setEnabled(m_shared.run.isOpen() && m_shared.run.trace());
    }
}

QString ExportCommands::allChartsTitle()
{
    return tr("All charts");
}

dialogs::exports::ExportDialog& ExportCommands::askExport()
{
    m_shared.run.catchUp();
    const dialogs::exports::ExportOfferFactory make(m_shared.theme, m_shared.run,
                                                    m_shared.services.resources);
    const auto& canvas = m_panels.timeline().canvas();
    std::vector offers{make.handoutOffer([&canvas] { return canvas.pictureOptions(); }),
                       make.allEpisodesOffer(), make.eventsOffer()};
    auto selected = make.selectionOffer();
    if (selected) {
        offers.insert(offers.begin(), std::move(*selected));
    }
    for (const auto& view : m_panels.exportViews()) {
        offers.push_back(make.viewOffer(view));
    }
    std::ranges::move(make.webPageOffers(m_shared.services.resources, m_files.path()),
                      std::back_inserter(offers));
    offers.push_back(make.recordingOffer([this](const QString& path) -> Result<void> {
        const auto done =
            m_files.writeRecording(session::Branch(m_shared.run.snapshot().branch()), path);
        if (done && !*done) {
            return fail(dialogs::exports::ExportDialog::tr("Cancelled; nothing was written.")
                            .toStdString());
        }
        return done ? Result<void>() : done.error();
    }));
    std::ranges::move(m_panels.exportOffers(), std::back_inserter(offers));
    const auto& scale = canvas.scale();
    auto* dialog =
        new dialogs::exports::ExportDialog(m_shared.theme, m_shared.run, std::move(offers),
                                           std::pair(scale.first, scale.last()), &m_window);
    connect(dialog, &dialogs::exports::ExportDialog::copied, this, [this] {
        m_panels.notice().showInfo(FigureCommands::tr("Copied the diagram to the clipboard."));
    });
    useRememberedChoices(*dialog, selected.has_value());
    connect(dialog, &dialogs::exports::ExportDialog::written, this, [this](const QString& path) {
        m_panels.notice().showInfo(tr("Exported to %1.").arg(path));
    });
    if (const auto& query = m_panels.filter().query();
        !query.isEmpty() && common::run::isEventQuery(query, m_shared.run)) {
        dialog->suggestFilter(query);
    }
    dialog->show();
    return *dialog;
}

void ExportCommands::useRememberedChoices(dialogs::exports::ExportDialog& dialog, bool hasSelection)
{
    const auto last = m_shared.settings.lastExport();
    if (!hasSelection) {
        dialog.selectOffer(last.kind);
    }
    dialog.selectFormat(last.format);
    const QFileInfo file(suggestedFile(m_files.path()));
    const bool hasFolder = !last.folder.isEmpty() && QFileInfo(last.folder).isDir();
    dialog.suggestFileName(hasFolder ? QDir(last.folder).filePath(file.fileName())
                                     : file.filePath());
    const auto remember = [this, &dialog](const QString& folder) {
        m_shared.settings.setLastExport({dialog.offerTitle(), dialog.formatTitle(), folder});
    };
    connect(&dialog, &dialogs::exports::ExportDialog::written, this,
            [remember](const QString& path) { remember(QFileInfo(path).absolutePath()); });
    connect(&dialog, &dialogs::exports::ExportDialog::copied, this,
            [remember, last] { remember(last.folder); });
}

void ExportCommands::askExportOfPlayablePage()
{
    askExport().selectOffer(dialogs::exports::ExportOfferFactory::tr("Playable page"));
}

void ExportCommands::askExportOfChart(panels::charts::ChartFrame* chart)
{
    if (!m_shared.run.trace()) {
        return;
    }
    auto& dialog = askExport();
    const auto title =
        chart != nullptr ? panels::charts::ChartFormatter::title(chart->topic()) : allChartsTitle();
    if (const QPointer kept(chart); kept) {
        dialog.addOffers({dialogs::exports::ExportOfferFactory::chartOffer(
            title,
            [this, kept] {
                if (m_panels.stage().panel(PanelId::Charts).content->isAncestorOf(kept)) {
                    m_panels.stage().reveal(PanelId::Charts);
                }
                return kept ? kept->grab().toImage() : QImage();
            },
            [this, kept](const QString& path) -> Result<void> {
                return kept ? kept->write(path, common::run::fileAccessOf(m_shared.run))
                            : fail(tr("This chart was closed.").toStdString());
            })});
    }
    dialog.selectOffer(title);
}

} // namespace lightcone::window

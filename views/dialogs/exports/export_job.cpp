#include "views/dialogs/exports/export_job.h"

#include "engine/core/check.h"
#include "engine/core/output_file.h"
#include "engine/render/drawing/svg.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/picture_file.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/offers.h"

#include <QClipboard>
#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QPainter>

namespace lightcone::dialogs::exports {
namespace {

render::Palette paletteOfOutput(const ExportOutput& product, common::theme::ColorScheme ofWindow)
{
    const auto scheme = product.isForPaper              ? render::ColorScheme::Paper
        : ofWindow == common::theme::ColorScheme::Light ? render::ColorScheme::Light
                                                        : render::ColorScheme::Dark;
    QFile tokens(QStringLiteral(":/theme/tokens.json"));
    const auto palette = render::Palette::read(
        tokens.open(QIODevice::ReadOnly) ? tokens.readAll().toStdString() : "", scheme);
    check(palette.has_value(), "the theme's own tokens");
    return *palette;
}

/// Paints the first pages, one below the other, into an image that is at most `width` pixels wide.
QImage imageOfPages(std::vector<render::Drawing> pages, common::theme::Painter& painter,
                    double width)
{
    constexpr std::size_t maxPages = 6;
    constexpr double maxHeight = 30'000; // Qt cannot paint a larger image
    pages.resize(std::min(pages.size(), maxPages));
    const double physicalWidth = pages.front().width;
    render::Drawing all{physicalWidth, 0, {}};
    for (auto& page : pages) {
        const double top = all.height > 0 ? all.height + 24 : 0;
        all.height = top + page.height;
        all.addDrawing(std::move(page), {0, top});
    }
    if (all.height > maxHeight) {
        all.enlarge(maxHeight / all.height, {});
        all.width = std::max(all.width * maxHeight / all.height, 1.0);
        all.height = maxHeight;
    }
    // Qt does not accept a pixel ratio below 1, so a smaller preview is scaled down afterwards.
    const double factor =
        std::min({2.0, width / std::max(all.width, 1.0), maxHeight / std::max(all.height, 1.0)});
    auto image = painter.renderImage(all, std::max(factor, 1.0));
    if (factor < 1) {
        image = image.scaledToWidth(qRound(all.width * factor), Qt::SmoothTransformation);
    }
    common::theme::setPhysicalWidth(image, physicalWidth);
    return image;
}

} // namespace

ExportJob withPreviewImage(ExportJob job, const common::theme::Theme& theme, double width)
{
    return [job = std::move(job), painter = std::make_shared<common::theme::Painter>(theme),
            scheme = theme.colorScheme(), width](const Progress& progress) {
        auto product = job(progress);
        if (product && !product->pages.empty() && !progress.cancelled()) {
            painter->setPalette(paletteOfOutput(*product, scheme));
            product->image = imageOfPages(std::exchange(product->pages, {}), *painter, width);
        }
        return product;
    };
}

void copyToClipboard(const ExportOutput& product)
{
    if (product.image.isNull()) {
        QGuiApplication::clipboard()->setText(q("```mermaid\n" + product.text + "```\n"));
    } else {
        QGuiApplication::clipboard()->setImage(product.image);
    }
}

Result<void> writeExportOutput(const ExportOutput& product, const common::theme::Theme& theme,
                               const QString& path, FileAccess access)
{
    if (product.pages.empty()) {
        return product.text.empty() ? Result<void>()
                                    : writeFile(path.toStdString(), product.text, access);
    }
    const auto palette = paletteOfOutput(product, theme.colorScheme());
    common::theme::Painter painter(theme);
    painter.setPalette(palette);
    // The command line writes the same SVG, and the clipboard gets the same image.
    const auto extension =
        product.pages.size() == 1 ? QFileInfo(path).suffix().toLower() : QString();
    if (extension == u"svg") {
        return writeFile(path.toStdString(), render::toSvg(product.pages.front(), palette), access);
    }
    if (extension == u"png") {
        return common::theme::writePng(path, imageOfPages(product.pages, painter, maxImageWidth),
                                       access);
    }
    const QSizeF size(product.pages.front().width, product.pages.front().height);
    std::vector<common::theme::PaintFunction> pages;
    for (const auto& drawing : product.pages) {
        pages.emplace_back([&](QPainter& out) {
            out.fillRect(QRectF(QPointF(), size), painter.colorOf(render::ColorRole::Background));
            painter.paint(out, drawing);
        });
    }
    return pages.size() == 1 ? common::theme::writePicture(path, size, pages.front(), access)
                             : common::theme::writePdf(path, size, pages, access);
}

BackgroundJob::BackgroundJob(ExportJob job, QObject& parent, QObject& receiver,
                             std::function<void(const Result<ExportOutput>&)> done)
    : QObject(&parent)
    , m_done(std::move(done))
{
    connect(&receiver, &QObject::destroyed, this, [this] {
        cancel();
        m_done = nullptr;
    });
    m_thread = std::thread([this, job = std::move(job)] {
        Progress progress;
        progress.report = [this](double share) { m_share = share; };
        progress.cancelled = [this] { return isCancelled(); };
        try {
            m_result = job(progress);
        } catch (const std::bad_alloc&) {
            m_result = fail(ExportOfferFactory::tr("There is not enough memory for this export.")
                                .toStdString());
        } catch (const std::exception& error) {
            m_result = fail(error.what());
        } catch (const Error& error) {
            m_result = error;
        }
        const auto deliver = [this] {
            m_thread.join();
            if (const auto tell = std::exchange(m_done, nullptr)) {
                tell(m_result);
            }
            deleteLater();
        };
        QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
    });
}

BackgroundJob::~BackgroundJob()
{
    cancel();
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

} // namespace lightcone::dialogs::exports

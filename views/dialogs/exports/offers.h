#pragma once

#include "engine/render/timeline/timeline_svg.h"
#include "views/common/run/run_view.h"
#include "views/dialogs/exports/export_job.h"

#include <QCoreApplication>

#include <optional>

namespace lightcone::dialogs::exports {

/// The groups of the dialog, in its order.
enum class ExportCategory { Ticket, Picture, Teaching, Data };

struct FileFormat
{
    QString title; ///< "PNG"
    QString extension; ///< "png"
};

/// What the user has chosen for an offer.
struct ExportOptions
{
    FileFormat format{};
    EventId first{};
    EventId last{};
    bool isWhole = true; ///< the range is the whole run
    std::string filter{}; ///< a query; empty: all events
    bool solutions = true;
    std::string path{}; ///< empty for a preview, which may be only the beginning
};

/// One thing that can be exported.
struct ExportOffer
{
    ExportCategory purpose = ExportCategory::Picture;
    QString title{};
    QString text{}; ///< what people get
    std::vector<FileFormat> formats{};
    bool takesRange = false;
    bool takesFilter = false;
    bool takesSolutions = false;
    bool canBeCopied = false;
    bool isSuggested = false; ///< the dialog goes to it when it is offered

    /// Reads the window, and returns the rest of the work. An empty job: ask again soon.
    std::function<ExportJob(const ExportOptions&)> prepare{};
    /// For what only the window's thread can write. `prepare` then makes only the preview.
    std::function<Result<void>(const QString& path)> write{};
};

/// A view that can be exported as a picture.
struct ExportableView
{
    QString title;
    std::function<render::Drawing()> draw;
    /// For a timeline, which is drawn anew for the chosen range and filter.
    std::optional<render::SvgOptions> timeline{};
};

/// Makes the offers for the open run. They may outlive this object.
class ExportOfferFactory
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::exports::ExportOfferFactory)

public:
    using Write = decltype(ExportOffer::write);

    ExportOfferFactory(const common::theme::Theme& theme, common::run::RunView& run)
        : m_theme(theme)
        , m_run(run)
    {
    }

    /// The request, episode or incident that is selected now; nothing without one.
    [[nodiscard]] std::optional<ExportOffer> selectionOffer() const;
    [[nodiscard]] ExportOffer allEpisodesOffer() const;
    /// The figure that the command line names with one of the two.
    [[nodiscard]] ExportJob namedFigureJob(const std::string& request,
                                           const std::string& episode) const;

    [[nodiscard]] ExportOffer viewOffer(const ExportableView& shown) const;
    [[nodiscard]] ExportOffer eventsOffer() const;
    [[nodiscard]] ExportOffer recordingOffer(Write write) const;

    /// `grab` brings the chart into view. Its image is null until the run is measured.
    static ExportOffer chartOffer(const QString& title, std::function<QImage()> grab, Write write);

    /// What the module `web` writes. `resources` is the folder with the player and the
    /// translations; `file` is that of the run, and may be empty.
    [[nodiscard]] std::vector<ExportOffer> webPageOffers(const QString& resources,
                                                         const QString& file) const;

    static std::vector<FileFormat> pictureFormats();
    static FileFormat mermaidFormat();

private:
    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

/// The scenario that repeats the run with its acts; empty if there is none.
std::string scenarioOf(common::run::RunView& run);

} // namespace lightcone::dialogs::exports

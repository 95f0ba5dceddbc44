#pragma once

#include "engine/explain/episodes/figure/handout.h"
#include "views/common/run/run_view.h"
#include "views/dialogs/exports/export_job.h"

#include <QCoreApplication>

#include <optional>

namespace lightcone::dialogs::exports {

/// The groups of the export dialog, in display order.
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
    bool isWhole = true; ///< true if the range is the whole run
    std::string filter{}; ///< a query; empty: all events
    bool solutions = true;
    std::string path{}; ///< empty for a preview, which may contain only the beginning
    std::optional<std::string> title{}; ///< nullopt unless the user has edited the title
    explain::episodes::HandoutContent content{};
};

/// A way to select a range by its first and last part, such as by rounds.
struct RangeUnit
{
    QString title; ///< "Rounds"
    std::function<std::vector<render::FigurePart>()> listParts;
};

/// One thing that can be exported.
struct ExportOffer
{
    ExportCategory purpose = ExportCategory::Picture;
    QString title{};
    QString text{}; ///< describes the result to the user
    std::vector<FileFormat> formats{};
    bool takesRange = false;
    bool takesFilter = false;
    bool takesSolutions = false;
    bool takesTitle = false;
    bool takesBoard = false;
    bool canBeCopied = false;
    bool isSuggested = false; ///< true if the dialog selects the offer when it is added
    bool isCommon = false; ///< true if the dialog lists the offer before the user asks for more

    /// Captures the window's data, and returns the job that does the rest of the work. An empty job
    /// means that the data is not ready, and the caller should retry soon.
    std::function<ExportJob(const ExportOptions&)> prepare{};
    /// Set for exports that only the GUI thread can write. `prepare` then produces only the
    /// preview.
    std::function<Result<void>(const QString& path)> write{};
    std::vector<RangeUnit> rangeUnits{};
};

/// A view that can be exported as a picture.
struct ExportableView
{
    QString title;
    std::function<render::Drawing()> draw;
};

/// Creates the export offers for the open run. The offers may outlive the factory.
class ExportOfferFactory
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::exports::ExportOfferFactory)

public:
    using Write = decltype(ExportOffer::write);

    /// `resources` is the program's folder of resources. Without it, a handout names no variant.
    ExportOfferFactory(const common::theme::Theme& theme, common::run::RunView& run,
                       QString resources = {})
        : m_theme(theme)
        , m_run(run)
        , m_resources(std::move(resources))
    {
    }

    /// Returns the offer for the selected request, episode or incident, or nullopt if none is
    /// selected.
    [[nodiscard]] std::optional<ExportOffer> selectionOffer() const;
    [[nodiscard]] ExportOffer allEpisodesOffer() const;
    /// Returns the job for a figure that the command line names, by either `request` or `episode`.
    [[nodiscard]] ExportJob namedFigureJob(const std::string& request,
                                           const std::string& episode) const;

    /// `timelineOptions` returns what the timeline currently hides, and its axis.
    [[nodiscard]] ExportOffer
    handoutOffer(std::function<render::SvgOptions()> timelineOptions) const;
    [[nodiscard]] ExportJob handoutJob(render::SvgOptions timeline, const ExportOptions&) const;
    /// Returns true if the user has made most of the run by manual stepping.
    [[nodiscard]] bool isSteppedRun() const;

    [[nodiscard]] ExportOffer viewOffer(const ExportableView& shown) const;
    [[nodiscard]] ExportOffer eventsOffer() const;
    [[nodiscard]] ExportOffer recordingOffer(Write write) const;
    /// Returns the title of recordingOffer().
    static QString traceTitle();

    /// Returns the offer for a chart. `grab` brings the chart into view and returns its image,
    /// which is null until the run has been measured.
    static ExportOffer chartOffer(const QString& title, std::function<QImage()> grab, Write write);

    /// Returns the offers that the module `web` writes. `resources` is the folder with the player
    /// and the translations. `file` is the run's file, and may be empty.
    [[nodiscard]] std::vector<ExportOffer> webPageOffers(const QString& resources,
                                                         const QString& file) const;

    static std::vector<FileFormat> pictureFormats();
    static FileFormat mermaidFormat();

private:
    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QString m_resources;
};

/// Narrows the options' range to the events between two instants.
void limitToTimes(ExportOptions&, const trace::Trace&, Instant from, Instant to);

/// Returns the scenario that reproduces the run with its actions, or an empty string if there is
/// none.
std::string scenarioOf(common::run::RunView& run);

} // namespace lightcone::dialogs::exports

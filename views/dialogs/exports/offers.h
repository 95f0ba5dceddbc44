#pragma once

#include "engine/render/timeline/timeline_svg.h"
#include "views/common/run/run_view.h"
#include "views/dialogs/exports/errand.h"

#include <QCoreApplication>

#include <optional>

namespace lightcone::dialogs::exports {

/// The groups of the dialog, in its order.
enum class Purpose { Ticket, Picture, Teaching, Data };

struct Format
{
    QString title; ///< "PNG"
    QString ending; ///< "png"
};

/// What the user has chosen for an offer.
struct Choice
{
    Format format{};
    EventId first{};
    EventId last{};
    bool isWhole = true; ///< the range is the whole run
    std::string filter{}; ///< a query; empty: all events
    bool solutions = true;
    std::string path{}; ///< empty for a preview, which may be only the beginning
};

/// One thing that can be exported.
struct Offer
{
    Purpose purpose = Purpose::Picture;
    QString title{};
    QString text{}; ///< what people get
    std::vector<Format> formats{};
    bool takesRange = false;
    bool takesFilter = false;
    bool takesSolutions = false;
    bool canBeCopied = false;
    bool isSuggested = false; ///< the dialog goes to it when it is offered

    /// Reads the window, and returns the rest of the work. An empty job: ask again soon.
    std::function<Job(const Choice&)> prepare{};
    /// For what only the window's thread can write. `prepare` then makes only the preview.
    std::function<Result<void>(const QString& path)> write{};
};

/// A view that can be exported as a picture.
struct View
{
    QString title;
    std::function<render::Drawing()> draw;
    /// For a timeline, which is drawn anew for the chosen range and filter.
    std::optional<render::SvgOptions> timeline{};
};

/// Makes the offers for the open run. They may outlive this object.
class Offers
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::exports::Offers)

public:
    using Write = decltype(Offer::write);

    Offers(const common::theme::Theme& theme, common::run::RunView& run)
        : m_theme(theme)
        , m_run(run)
    {
    }

    /// The request, episode or incident that is selected now; nothing without one.
    [[nodiscard]] std::optional<Offer> selection() const;
    [[nodiscard]] Offer allEpisodes() const;
    /// The figure that the command line names with one of the two.
    [[nodiscard]] Job named(const std::string& request, const std::string& episode) const;

    [[nodiscard]] Offer view(const View& shown) const;
    [[nodiscard]] Offer events() const;
    [[nodiscard]] Offer recording(Write write) const;

    /// `grab` brings the chart into view. Its image is null until the run is measured.
    static Offer chart(const QString& title, std::function<QImage()> grab, Write write);

    /// What the module `web` writes. `resources` is the folder with the player and the
    /// translations; `file` is that of the run, and may be empty.
    [[nodiscard]] std::vector<Offer> pages(const QString& resources, const QString& file) const;

    static std::vector<Format> pictureFormats();
    static Format mermaid();

private:
    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
};

/// The scenario that repeats the run with its acts; empty if there is none.
std::string scenarioOf(common::run::RunView& run);

} // namespace lightcone::dialogs::exports

// The offers that the module `web` writes.

#include "engine/modules/modules.h"
#include "engine/scenario/parser/offers.h"
#include "engine/session/library/resources.h"
#include "engine/web/module.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/offers.h"

#include <QFileInfo>
#include <QLocale>

namespace lightcone::dialogs::exports {
namespace {

enum class Written : std::uint8_t { Playable, Page, Report, Slides, Stage, Slide };

/// A lesson is passed on as its author wrote it, and any other run with what was done to it.
void makePlayable(web::ExportSource& source, common::run::RunView& run)
{
    source.play = source.wholeLesson = true;
    source.last = {};
    const bool tells = std::ranges::any_of(run.snapshot().lineResults, [](const auto& line) {
        return line.kind != session::LineResult::Kind::Expect;
    });
    if (const auto repeated = run.session().toScenarioText(); repeated && !tells) {
        source.scenario = *repeated;
    }
}

web::ExportSource sourceFor(Written what, common::run::RunView& run, const Choice& choice)
{
    const bool isStill = what == Written::Stage || what == Written::Slide;
    web::ExportSource source;
    source.recording = {run.trace(), run.states()};
    source.first = choice.first;
    source.last = isStill ? std::max(run.cursor().event(), EventId(1)) : choice.last;
    source.wholeLesson = choice.isWhole;
    source.language = QLocale().language() == QLocale::Chinese ? "zh_CN" : "en";
    source.solutions = choice.solutions;
    source.version = QCoreApplication::applicationVersion().toStdString();
    // The current branch may be the run of a solution.
    if (const auto& lesson = run.snapshot().branches.front();
        !source.solutions && lesson.trace->about().scenario != run.trace()->about().scenario) {
        source.recording = {lesson.trace, lesson.states};
        source.first = {};
        source.last = EventId(lesson.events);
    }
    if (what == Written::Playable) {
        makePlayable(source, run);
    } else if (what == Written::Report) {
        source.scenario = scenarioOf(run);
    }
    return source;
}

Result<Product> makeWith(const web::Module& module, Written what, web::ExportSource source,
                         const render::TextMeasure& measure, const Progress& progress)
{
    QString warning;
    source.warn = [&](const Error& failure) {
        if (warning.isEmpty()) {
            warning = failure.line == 0
                ? Offers::tr("Exported as a replay, because a browser cannot run this protocol.")
                : Offers::tr("Exported, but a line of the lesson failed: %1")
                      .arg(common::run::errorMessage(failure));
        }
    };
    if (what == Written::Slides) {
        auto slides = module.slides(source, measure, progress);
        return slides ? Result<Product>(Product{std::move(*slides), {}, warning}) : slides.error();
    }
    if (what == Written::Stage || what == Written::Slide) {
        auto still = module.still(
            source, what == Written::Stage ? web::StillLayout::Stage : web::StillLayout::Slide, measure);
        return still ? Result<Product>(Product{{std::move(*still)}}) : still.error();
    }
    auto page = (what == Written::Report ? module.report : module.page)(source, progress);
    return page ? Result<Product>(Product{{}, std::move(*page), warning}) : page.error();
}

} // namespace

std::vector<Offer> Offers::pages(const QString& resources, const QString& file) const
{
    if (resources.isEmpty()) {
        return {};
    }
    const auto prepare = [*this, resources, file](Written what, const Choice& choice) -> Job {
        // The window has no browser, so the preview of a page shows its pictures.
        if (choice.path.empty() && what == Written::Report) {
            return allEpisodes().prepare(choice);
        }
        what = choice.path.empty() && what <= Written::Page ? Written::Slide : what;
        auto source = sourceFor(what, m_run, choice);
        source.file = file.toStdString();
        source.resources = resources.toStdString();
        return [what, source, module = modules::load<web::Module>(),
                measure = std::make_shared<common::theme::FontMeasure>(m_theme)](
                   const Progress& progress) {
            return module ? makeWith(**module, what, source, *measure, progress) : module.error();
        };
    };
    const auto& about = m_run.trace()->about();
    const bool hasSolutions =
        scenario::parser::withoutSolutions(about.scenario).size() < about.scenario.size();
    const auto engine =
        session::webEngineFolder(resources.toStdString()) / (about.card.id + ".wasm");
    const bool plays = m_run.can().repeat && QFileInfo::exists(q(engine.string()));
    std::vector<Offer> all;
    const auto add = [&](Written what, Offer offer) {
        offer.canBeCopied = offer.purpose == Purpose::Picture;
        offer.takesRange = !offer.canBeCopied && what != Written::Playable;
        offer.takesSolutions = hasSolutions && what <= Written::Page;
        offer.isSuggested = what == (plays ? Written::Playable : Written::Page);
        offer.prepare = [prepare, what](const Choice& choice) { return prepare(what, choice); };
        all.push_back(std::move(offer));
    };
    const std::vector html{Format{"HTML", "html"}};
    add(Written::Report,
        {Purpose::Ticket, tr("Report"),
         tr("One page with these episodes, the nodes, the checks, the version and the scenario."),
         html});
    if (m_run.can().repeat) {
        add(Written::Playable,
            {Purpose::Teaching, tr("Playable page"),
             tr("One file with an interactive simulation that runs in a browser."), html});
    }
    add(Written::Page,
        {Purpose::Teaching, tr("Web page"), tr("One file that replays this run in a browser."),
         html});
    add(Written::Slides,
        {Purpose::Teaching,
         tr("Slides"),
         tr("The slides follow the steps of a lesson, or the episodes of any other run."),
         {{"PDF", "pdf"}}});
    add(Written::Stage,
        {Purpose::Picture, tr("Nodes and board"), tr("Their state at the cursor."),
         pictureFormats()});
    add(Written::Slide,
        {Purpose::Picture, tr("One slide"),
         tr("The nodes, their board and the messages before the cursor, in 16:9."),
         pictureFormats()});
    return all;
}

} // namespace lightcone::dialogs::exports

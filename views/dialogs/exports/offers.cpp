// The export offers for views and for data.

#include "views/dialogs/exports/offers.h"

#include "engine/analysis/query/query.h"
#include "engine/core/output_file.h"
#include "engine/render/boards/board.h"
#include "engine/render/sequence_diagram/sequence_diagram.h"
#include "engine/session/stepping/step_summary.h"
#include "engine/trace/file_access.h"
#include "engine/trace/formats/format.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"

#include <algorithm>
#include <sstream>

namespace lightcone::dialogs::exports {
namespace {

using EventPredicate = std::function<bool(EventId, const trace::Event&)>;

/// Returns a predicate that tests events against the query. An empty query gives an empty function.
Result<EventPredicate> predicateOf(const std::string& text, const trace::TracePtr& trace)
{
    if (text.empty()) {
        return EventPredicate();
    }
    const auto context =
        analysis::query::QueryContext::forRun(trace->about(), analysis::query::Scope::Events);
    const auto question = analysis::query::Query::parse(text, context);
    if (!question) {
        return question.error();
    }
    // The filter reads the trace in order because the query may refer to earlier events. The
    // answers are kept because a format may ask about an event more than once.
    struct FilterResults
    {
        analysis::query::EventFilter filter;
        std::vector<bool> answers;
    };
    auto checked = std::make_shared<FilterResults>(
        FilterResults{analysis::query::EventFilter(*question, trace), {}});
    while (question->mayFail() && checked->answers.size() < trace->size()) {
        checked->answers.push_back(
            checked->filter.matchNext()); // find errors before writing the file
    }
    if (const auto& problem = checked->filter.problem()) {
        return *problem;
    }
    return EventPredicate([checked](EventId id, const trace::Event&) {
        while (checked->answers.size() < id.value) {
            checked->answers.push_back(checked->filter.matchNext());
        }
        return static_cast<bool>(checked->answers[id.value - 1]);
    });
}

ExportJob jobWith(ExportOutput product)
{
    return [product = std::move(product)](const Progress&) { return product; };
}

Result<ExportOutput> beginningOf(const trace::formats::ExportFormat& format,
                                 trace::formats::ExportRange excerpt)
{
    auto id = excerpt.first;
    for (int left = 60; id < excerpt.last && left > 0 && !excerpt.progress.cancelled();
         ++id.value) {
        left -= !excerpt.filter || excerpt.filter(id, (*excerpt.trace)[id]) ? 1 : 0;
    }
    const bool goesOn = std::exchange(excerpt.last, id) > id;
    std::ostringstream out;
    if (const auto done = format.write(excerpt, out); !done) {
        return done.error();
    }
    return ExportOutput{.text = out.str() + (goesOn ? "…" : "")};
}

Result<ExportOutput> exportEvents(const trace::TracePtr& trace, const trace::StateSource* states,
                                  const ExportOptions& choice, const Progress& progress)
{
    const auto& format = *trace::formats::findFormat(choice.format.title.toStdString());
    const auto where = predicateOf(choice.filter, trace);
    if (!where) {
        return where.error();
    }
    trace::formats::ExportRange excerpt{trace.get(), states, choice.first,
                                        choice.last, *where, progress};
    excerpt.labelOf = [&](EventId id) { return render::sequenceLabelOf(*trace, id); };
    excerpt.titleOf = [&](EventId id) { return render::sequenceTitleOf(*trace, states, id); };
    if (choice.path.empty()) {
        return beginningOf(format, excerpt);
    }
    ExportOutput product;
    excerpt.onTooLong = [&](std::size_t written, std::size_t maximum) {
        product.warning =
            ExportOfferFactory::tr("Exported, but the diagram has %1 characters, and %2 draws at "
                                   "most %3 by default. Try a shorter range or a filter.")
                .arg(common::run::EventFormatter::countText(written), choice.format.title,
                     common::run::EventFormatter::countText(maximum));
    };
    auto out = OutputFile::open(choice.path, trace::fileAccessOf(trace->about()));
    const auto done = out ? out->finish(format.write(excerpt, out->stream())) : out.error();
    return done ? Result<ExportOutput>(product) : done.error();
}

/// The lists of choices and rounds are made on the GUI thread, so they read only this many events.
constexpr std::uint64_t maxListedEvents = 200'000;

EventId lastListedEventOf(const common::run::RunView& run)
{
    return EventId(std::min(run.eventCount(), maxListedEvents));
}

std::vector<render::FigurePart> titledChoicesOf(common::run::RunView& run)
{
    const auto trace = run.trace();
    auto choices = explain::episodes::choicesOfHandout(*trace, lastListedEventOf(run),
                                                       run.stepper().stopRules());
    const auto vocabulary = run.vocabulary();
    for (auto& choice : choices) {
        choice.title = session::latestHeadline({*trace, nullptr, choice.last, vocabulary}).title;
    }
    return choices;
}

} // namespace

void limitToTimes(ExportOptions& options, const trace::Trace& trace, Instant from, Instant to)
{
    options.first = EventId(eventAt(trace, from - Duration(1)).value + 1);
    options.last = std::min(options.last, eventAt(trace, to));
}

std::string scenarioOf(common::run::RunView& run)
{
    const auto repeated = run.session().toScenarioText();
    return repeated ? *repeated : run.trace()->about().scenario;
}

std::vector<FileFormat> ExportOfferFactory::pictureFormats()
{
    return {{"PNG", "png"}, {"SVG", "svg"}, {"PDF", "pdf"}};
}

bool ExportOfferFactory::isSteppedRun() const
{
    return render::isSteppedManually(*m_run.trace(), EventId(1), lastListedEventOf(m_run));
}

ExportJob ExportOfferFactory::handoutJob(render::SvgOptions timeline,
                                         const ExportOptions& choice) const
{
    timeline.first = choice.first.value > 1 ? choice.first : EventId{};
    timeline.last = choice.last;
    timeline.timelineOptions.states = m_run.states();
    return [timeline, choice, resources = m_resources.toStdString(),
            measure = std::make_shared<common::theme::FontMeasure>(m_theme),
            trace = m_run.trace()](const Progress&) -> Result<ExportOutput> {
        explain::episodes::HandoutOptions options{timeline, choice.content, choice.title,
                                                  resources};
        const auto where = predicateOf(choice.filter, trace);
        options.timeline.where = where ? *where : EventPredicate();
        auto handout = where ? drawHandout(trace, std::move(options), *measure) : where.error();
        if (!handout) {
            return handout.error();
        }
        return ExportOutput{.pages = {std::move(handout->drawing)},
                            .defaultTitle = std::move(handout->defaultTitle),
                            .isForPaper = true};
    };
}

ExportOffer
ExportOfferFactory::handoutOffer(std::function<render::SvgOptions()> timelineOptions) const
{
    ExportOffer offer{ExportCategory::Picture, tr("Handout"),
                      tr("The messages as a figure on white paper, ready to print."),
                      pictureFormats()};
    offer.isCommon = offer.isSuggested = offer.canBeCopied = true;
    offer.takesRange = offer.takesFilter = offer.takesTitle = true;
    const auto& about = m_run.trace()->about();
    offer.takesBoard = m_run.states() && !render::boardsOf(about).empty();
    if (m_run.stepper().isActive() || isSteppedRun()) {
        offer.rangeUnits.push_back({tr("Choices"), [*this] { return titledChoicesOf(m_run); }});
    }
    if (!about.card.pictures.rounds.empty()) {
        offer.rangeUnits.push_back({tr("Rounds"), [*this, timelineOptions] {
                                        auto options = timelineOptions();
                                        options.last = lastListedEventOf(m_run);
                                        return explain::episodes::roundsOfHandout(m_run.trace(),
                                                                                  options);
                                    }});
    }
    offer.prepare = [*this, timelineOptions](const ExportOptions& choice) {
        auto timeline = timelineOptions();
        if (std::exchange(timeline.overview, std::nullopt)) {
            timeline.axis = render::FigureAxis::Automatic;
        }
        return handoutJob(std::move(timeline), choice);
    };
    return offer;
}

ExportOffer ExportOfferFactory::viewOffer(const ExportableView& shown) const
{
    ExportOffer offer{ExportCategory::Picture, shown.title, tr("As shown in the window."),
                      pictureFormats()};
    offer.canBeCopied = true;
    offer.prepare = [shown](const ExportOptions&) { return jobWith({{shown.draw()}}); };
    return offer;
}

ExportOffer ExportOfferFactory::eventsOffer() const
{
    ExportOffer offer{
        ExportCategory::Data, tr("Events"),
        tr("Each event, for scripts (json), spreadsheets (csv), Perfetto (chrome), ShiViz "
           "or Mermaid. Lightcone can open the JSON file again.")};
    for (const auto& format : trace::formats::formats()) {
        offer.formats.push_back({q(std::string(format.name)), q(std::string(format.extension))});
    }
    // The first format is the default.
    std::stable_partition(offer.formats.begin(), offer.formats.end(),
                          [](const FileFormat& each) { return each.title == "json"; });
    offer.isCommon = offer.takesRange = offer.takesFilter = true;
    offer.prepare = [*this](const ExportOptions& choice) -> ExportJob {
        return [choice, trace = m_run.trace(), states = m_run.states()](const Progress& progress) {
            return exportEvents(trace, states.get(), choice, progress);
        };
    };
    return offer;
}

QString ExportOfferFactory::traceTitle()
{
    return tr("Trace (.lightcone)");
}

ExportOffer ExportOfferFactory::recordingOffer(Write write) const
{
    ExportOffer offer{ExportCategory::Ticket,
                      traceTitle(),
                      tr("All events and states of this branch, in a file that Lightcone opens."),
                      {{"Lightcone", "lightcone"}}};
    offer.isCommon = true;
    offer.prepare = [*this](const ExportOptions&) {
        const auto size = tr("Nodes: %1 · Events: %2")
                              .arg(m_run.trace()->about().members.size())
                              .arg(common::run::EventFormatter::countText(m_run.eventCount()));
        return jobWith({.text = size.toStdString() + "\n\n" + scenarioOf(m_run)});
    };
    offer.write = std::move(write);
    return offer;
}

ExportOffer ExportOfferFactory::chartOffer(const QString& title, std::function<QImage()> grab,
                                           Write write)
{
    ExportOffer offer{ExportCategory::Picture, title,
                      tr("The chart as shown in the window, or its data."), pictureFormats()};
    offer.formats.push_back({"CSV", "csv"});
    offer.prepare = [grab = std::move(grab)](const ExportOptions&) {
        const auto image = grab();
        return image.isNull() ? ExportJob() : jobWith({.image = image});
    };
    offer.write = std::move(write);
    return offer;
}

} // namespace lightcone::dialogs::exports

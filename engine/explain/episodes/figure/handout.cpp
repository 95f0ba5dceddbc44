#include "engine/explain/episodes/figure/handout.h"

#include "engine/core/ascii.h"
#include "engine/explain/episodes/figure/provenance.h"
#include "engine/language/pairs.h"
#include "engine/language/phrases.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/render/boards/board.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/page.h"
#include "engine/render/drawing/svg.h"
#include "engine/scenario/parser/new_run_form.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

void clearSelection(render::TimelineOptions& options)
{
    options.selected = {};
    options.selectedNode = {};
    options.lightCone = options.pastOnly = false;
    options.highlight = {};
    options.perspective = nullptr;
}

EventId firstEventOfKind(const trace::Trace& trace, trace::Kind kind, EventId first, EventId last)
{
    while (first <= last && trace[first].kind != kind) {
        ++first.value;
    }
    return first <= last ? first : EventId{};
}

/// Returns the newest lost write, or else the newest loss, unusual decision or decision.
std::optional<render::StepFact> mainDecisionBetween(const trace::Trace& trace, EventId first,
                                                    EventId last)
{
    if (auto lost = render::lostWritesBetween(trace, first, last); !lost.empty()) {
        return std::move(lost.back());
    }
    for (const auto decision : {node::Decision::Loss, node::Decision::Unusual}) {
        if (auto facts = render::decisiveRulesBetween(trace, first, last, decision);
            !facts.empty()) {
            return std::move(facts.back());
        }
    }
    auto facts = render::decisiveFactsBetween(trace, first, last);
    return facts.empty() ? std::nullopt : std::optional(std::move(facts.back()));
}

std::string defaultTitleOf(const trace::Trace& trace, const render::SvgOptions& options)
{
    const auto& about = trace.about();
    const auto& vocabulary = options.timelineOptions.vocabulary;
    const auto first = std::max(options.first, EventId(1));
    const bool isWholeLesson = first == EventId(1) && options.last.value == trace.size()
        && firstEventOfKind(trace, trace::Kind::Say, first, options.last);
    if (!isWholeLesson) {
        if (const auto fact = mainDecisionBetween(trace, first, options.last)) {
            return render::titleOfFacts(trace, options.timelineOptions.states.get(),
                                        std::span(&*fact, 1), vocabulary);
        }
        const auto request = firstEventOfKind(trace, trace::Kind::Request, first, options.last);
        const auto label = request ? render::labelOf(trace, request, vocabulary).text : "";
        if (!label.empty()) {
            const bool isAlone = !firstEventOfKind(trace, trace::Kind::Request,
                                                   EventId(request.value + 1), options.last);
            return isAlone ? render::fillPlaceholders(
                                 vocabulary.translate("How the cluster handles “{}”"), {label})
                           : vocabulary.translate("How the cluster handles its requests");
        }
    }
    return provenancePartsOf(about, about.scenario, "", vocabulary).front();
}

std::string variantOfRun(const trace::RunInfo& about, const std::filesystem::path& resources)
{
    // The id may come from an untrusted file, and must not lead out of the folder.
    if (resources.empty() || about.card.id.find_first_of("./") != std::string::npos) {
        return {};
    }
    const auto form = scenario::parser::readNewRunForm(
        language::readText(resources / "scenarios" / about.card.id / "new_run.json"), about.card);
    return form ? variantLabelOf(*form, about) : std::string();
}

/// Returns the protocol, its variant and its size: "Replication · Read and write quorums · 3
/// nodes".
std::string subtitleOf(const trace::RunInfo& about, const std::string& title,
                       const HandoutOptions& options)
{
    const auto& vocabulary = options.timeline.timelineOptions.vocabulary;
    const auto variant = variantOfRun(about, options.resources);
    const auto protocol = vocabulary.translate(about.card.title);
    std::string text;
    if (protocol != title
        && !ascii::lowerCase(render::shortForm(variant))
                .ends_with(ascii::lowerCase(about.card.title))) {
        text += protocol + " · ";
    }
    if (!variant.empty()) {
        const auto key = "choice/" + variant;
        text += (vocabulary.phrases ? vocabulary.phrases->find(key).value_or(variant) : variant)
            + " · ";
    }
    const auto members = std::ranges::count(about.members, false, &node::Member::spare);
    return text + vocabulary.counted(static_cast<std::uint64_t>(members), "1 node", "{} nodes");
}

Result<render::Drawing> drawBoardOfHandout(const trace::Trace& trace,
                                           const render::SvgOptions& options,
                                           const render::TextMeasure& measure)
{
    const auto& states = options.timelineOptions.states;
    if (!states || render::boardsOf(trace.about()).empty()) {
        return fail("there is no board to draw: the run has no states that a board could show");
    }
    const auto state = states->at(options.last);
    const auto members = static_cast<double>(trace.about().members.size());
    const render::TopologyOptions size{.width = 660,
                                       .height = std::clamp(84 + 46 * members, 250.0, 720.0),
                                       .now = state.now,
                                       .vocabulary = options.timelineOptions.vocabulary};
    auto drawing = render::drawBoard(trace.about(), state, &trace, size, measure).drawing;
    // Nobody can click a tab, so only the board's own title stays, without the line below it.
    const auto tab = std::ranges::find(drawing.items, render::HitTarget::Kind::Tab,
                                       [](const auto& item) { return item.hitTarget.kind; });
    if (drawing.items.end() - tab > 1 && std::holds_alternative<render::LineItem>(tab[1].shape)) {
        drawing.items.erase(tab + 1);
    }
    std::erase_if(drawing.items, [](const render::DrawingItem& item) {
        return item.hitTarget.kind == render::HitTarget::Kind::Tab && item.hitTarget.count > 0;
    });
    return drawing;
}

} // namespace

Result<Handout> drawHandout(const trace::TracePtr& trace, HandoutOptions options,
                            const render::TextMeasure& measure)
{
    auto& timeline = options.timeline;
    clearSelection(timeline.timelineOptions);
    if (trace->size() == 0) {
        return fail("there is nothing to draw: the run has no events");
    }
    timeline.last =
        std::min(timeline.last ? timeline.last : trace::newestEvent, EventId(trace->size()));
    render::Drawing body;
    if (options.content != HandoutContent::Board) {
        auto messages = render::timelinePicture(trace, timeline, measure);
        if (!messages) {
            return messages.error();
        }
        body = std::move(*messages);
    }
    if (options.content != HandoutContent::Messages) {
        auto board = drawBoardOfHandout(*trace, timeline, measure);
        if (!board) {
            return board.error();
        }
        const double top = body.items.empty() ? 0 : body.height + 20;
        body.width = std::max(body.width, board->width);
        body.height = top + board->height;
        body.addDrawing(std::move(*board), {0, top});
    }
    auto defaultTitle = defaultTitleOf(*trace, timeline);
    const auto title = options.title.value_or(defaultTitle);
    const auto subtitle = subtitleOf(trace->about(), title, options);
    return Handout{render::withTitle(std::move(body), title, subtitle, measure),
                   std::move(defaultTitle)};
}

std::vector<render::FigurePart> choicesOfHandout(const trace::Trace& trace, EventId last,
                                                 const session::StopRules& rules)
{
    std::vector<render::FigurePart> choices;
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        if (event.kind == trace::Kind::Act && session::followsStop(trace, id, rules)) {
            choices.push_back({id, id});
        } else if (!choices.empty()) {
            choices.back().last = id;
        }
    });
    return choices;
}

std::vector<render::FigurePart> roundsOfHandout(const trace::TracePtr& trace,
                                                const render::SvgOptions& requested)
{
    render::TimelineIndex index(trace, requested.hidden);
    index.grow(requested.last ? requested.last : trace::newestEvent);
    if (index.size() == 0) {
        return {};
    }
    // The titles of rounds need no states, and reading states is slow.
    render::TimelineOptions options{.vocabulary = requested.timelineOptions.vocabulary};
    options.lanes = render::allLanes(index, options);
    return render::roundsOfFigure(
        index, {.first = requested.first, .last = EventId(index.size()), .maxEvents = 5'000},
        options, render::SvgMeasure());
}

render::FigurePart rangeOfParts(std::span<const render::FigurePart> parts)
{
    return {std::ranges::min_element(parts, {}, &render::FigurePart::first)->first,
            std::ranges::max_element(parts, {}, &render::FigurePart::last)->last};
}

} // namespace lightcone::explain::episodes

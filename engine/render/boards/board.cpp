#include "engine/render/boards/board.h"

#include "engine/render/algorithm/algorithm_view.h"
#include "engine/render/boards/board_context.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace lightcone::render {

namespace {

using describe::Facet;

struct BoardKind
{
    std::string_view name;
    std::string_view title;
    void (*draw)(BoardContext&);
    Facet chosenBy; ///< selects this board if the card names no board
    std::string_view paths; ///< the settings whose values are paths, conditions or events
    std::string_view literals; ///< the settings whose values are literal texts
    std::string_view parts = "legend conclusions";
    std::string_view view{}; ///< the name of an alternative view of the same data
    double wholeWidth = 520; ///< the width in layout units if the board has the whole stage
};

constexpr std::array boardKinds{
    BoardKind{"logs", "Logs", drawLogs, Facet::Log,
              "log start committed epoch rows next match write writeIndex writeEntries "
              "handedToDisk committedAhead",
              "slots", "legend conclusions disks"},
    BoardKind{
        "ballots", "Ballots", drawBallots, Facet::None,
        "rows epoch log start committed committedAhead acceptors promisesNeeded acceptancesNeeded "
        "gridColumns asks promises refuses accepts write writeIndex writeEntries",
        "slots", "legend conclusions disks learned", "duel"},
    BoardKind{
        "transaction", "Transaction", drawTransaction, Facet::None,
        "rows coordinators threePhases number newest coordinated hasAsked isPreCommitted "
        "isCommitted isAborted parts hasAgreed hasConfirmed branches hasVotedYes writes since "
        "byHand outcomes overruled locks key waits shared store start startValues begin givesUp "
        "ask yes no readOnly preCommit preCommitted commit abort commitByHand abortByHand other",
        "committed", "legend conclusions disks votes decisions locks cost"},
    BoardKind{
        "steps", "Steps", drawSteps, Facet::Progress,
        "plan progress locks services store pending warning chains entries attempts number "
        "type step reason tries isCompleted isCompensated marks isAsked isDone isRefused "
        "isWithdrawn isUndoing isUndone isParked isUndo touches value isKept isDirty begin "
        "end begun ask askUndo fails lockedOut undoFails record entry changes key rows attempt",
        "serviceWord chainWord stepWord nodeWord undoWord pivotWord",
        "legend conclusions disks undo pivot"},
    BoardKind{"keys", "Keys", drawKeys, Facet::KeySpace,
              "rows parts number planned copy store shards arriving entries owned leaving groups "
              "changed joins moved load lease leaseIf found asked",
              "shape separator hash groupEnd", "legend conclusions shards shares", "", 620},
    BoardKind{"replicas", "Replicas", drawReplicas, Facet::Store,
              "rows store order epoch log start write writeIndex writeEntries applied waitsFor "
              "lagTime lagBytes strays lost dot seenUpTo seenBeyond time hints hintKey hintOwner "
              "readQuorum writeQuorum operations open reading readAnswers writeAnswers",
              "flow version", "legend conclusions lag"},
    BoardKind{"queues", "Queues", drawQueues, Facet::Level,
              "rows queue atWork slower failing choosers health share time weight score reported "
              "open request key weightIf scoreIf reportedIf openIf keyIf regions distances senders "
              "total badTotal servedBy waited",
              "scoreOfRequest", "legend times shares choices counts rates stream", "flow", 660},
    BoardKind{"algorithm", "Algorithm", drawAlgorithm, Facet::None, "", "", "legend", "", 700},
    BoardKind{"fields", "States", drawFields, Facet::None, "columns row", ""},
};

const BoardKind* kindNamed(std::string_view name)
{
    const auto found = std::ranges::find(boardKinds, name, &BoardKind::name);
    return found != boardKinds.end() ? &*found : nullptr;
}

/// Returns the index of the board that the lesson asks for, or else of the board that the user
/// chose.
std::size_t stagedBoard(const std::vector<node::BoardCard>& cards, const Staging& staging,
                        std::size_t chosen)
{
    if (staging.board.empty()) {
        return staging.hasSinglePicture() || chosen >= cards.size() ? 0 : chosen;
    }
    const auto found = std::ranges::find_if(cards, [&](const node::BoardCard& card) {
        return card.kind == staging.board || kindNamed(card.kind)->view == staging.board;
    });
    return found != cards.end() ? static_cast<std::size_t>(found - cards.begin()) : 0;
}

/// Returns the board's scale factor. A board is laid out with normal font sizes, and the finished
/// drawing is scaled by this factor.
double enlargementOf(const BoardKind& kind, const TopologyOptions& options, bool isAlone)
{
    const double minimum = std::min(options.width / 340, options.height / 200);
    const double width = isAlone ? kind.wholeWidth : kind.draw == drawAlgorithm ? 900 : 520;
    const double room = std::min(options.width / width, options.height / (width * 330 / 520));
    return minimum < 1 ? minimum : std::clamp(std::floor(room * 10) / 10, 1.0, isAlone ? 2.6 : 2.0);
}

/// Draws the board's title, or one tab per board if there are several. Returns the right edge.
double drawTabs(BoardContext& context, const std::vector<node::BoardCard>& cards, std::size_t which)
{
    double x = context.body.x;
    for (std::size_t i = 0; i < cards.size(); ++i) {
        const bool chosen = i == which;
        if (!chosen && !context.staging.board.empty()) {
            continue;
        }
        const auto title = context.vocabulary.translate(kindNamed(cards[i].kind)->title);
        const double width = context.measure.width(title, Typeface::UiBold, 13);
        const auto subject =
            cards.size() > 1 ? HitTarget{HitTarget::Kind::Tab, {}, {}, {}, i} : HitTarget{};
        context.drawing.add(TextItem{{x, 23},
                                     title,
                                     chosen ? ColorRole::Text : ColorRole::Muted,
                                     13,
                                     chosen ? Typeface::UiBold : Typeface::Ui},
                            subject);
        if (chosen && cards.size() > 1) {
            context.drawing.add(LineItem{{x, 28}, {x + width, 28}, {ColorRole::Calm, 2}});
        }
        x += width + 16;
    }
    return x;
}

} // namespace

std::vector<BoardSchema> boardSchemas()
{
    std::vector<BoardSchema> all;
    all.reserve(boardKinds.size());
    for (const auto& kind : boardKinds) {
        all.push_back({kind.name, kind.paths, kind.literals, kind.view, kind.parts});
    }
    return all;
}

std::vector<node::BoardCard> boardsOf(const trace::RunInfo& about)
{
    std::vector<node::BoardCard> cards;
    const ValueFormatter parameters(about, &about.parameters);
    for (const auto& card : about.card.pictures.boards) {
        if (kindNamed(card.kind) != nullptr && parameters.holds(card.when)
            && std::ranges::find(cards, card.kind, &node::BoardCard::kind) == cards.end()) {
            cards.push_back(card);
        }
    }
    for (const auto& kind : boardKinds) {
        if (about.card.pictures.boards.empty() && about.card.state && kind.chosenBy != Facet::None
            && about.card.state->fieldWith(kind.chosenBy)) {
            cards.push_back({std::string(kind.name)});
        }
    }
    if (cards.empty() && trace::capabilitiesOf(about).readsLines && about.card.state
        && !about.card.state->fields.empty()) {
        cards.push_back({"fields"});
    }
    if (cards.empty() && !about.card.pictures.algorithm.empty()) {
        cards.push_back({"algorithm"});
    }
    const auto requested = std::ranges::find_if(cards, [&](const auto& card) {
        return cards.size() > 1 && about.scenario.contains("# board: " + card.kind);
    });
    if (requested != cards.end()) {
        std::rotate(cards.begin(), requested, requested + 1);
    }
    return cards;
}

Board drawBoard(const trace::RunInfo& about, const trace::ClusterState& state,
                const trace::Trace* trace, const TopologyOptions& options,
                const TextMeasure& measure, std::size_t which)
{
    return drawBoard(about, state, trace, options, measure, which, nullptr);
}

std::vector<node::BoardCard> boardTabsOf(const trace::RunInfo& about, const Vocabulary& vocabulary)
{
    auto cards = boardsOf(about);
    if (!about.card.pictures.algorithm.empty() && cards.back().kind != "algorithm"
        && (!vocabulary.staging || vocabulary.staging->board == "algorithm")) {
        cards.push_back({"algorithm"});
    }
    return cards;
}

Board drawBoard(const trace::RunInfo& about, const trace::ClusterState& state,
                const trace::Trace* trace, const TopologyOptions& options,
                const TextMeasure& measure, std::size_t which, AlgorithmViewState* view)
{
    const auto cards = view != nullptr || options.vocabulary.staging
        ? boardTabsOf(about, options.vocabulary)
        : boardsOf(about);
    if (view != nullptr) {
        view->controls.clear();
    }
    if (cards.empty() || options.width < 1 || options.height < 1) {
        return {{options.width, options.height, {}}};
    }
    const auto& staging = stagingOf(options.vocabulary);
    which = stagedBoard(cards, staging, which);
    const auto& kind = *kindNamed(cards[which].kind);
    const double factor = enlargementOf(kind, options, staging.hasSinglePicture());
    auto inUnits = options;
    inUnits.width /= factor;
    inUnits.height /= factor;
    const auto renamed = withDisplayNames(about, options.vocabulary);
    BoardContext context(renamed ? *renamed : about, state, trace, inUnits, measure, cards[which]);
    context.drawing.add(RectItem{Rect{0, 0, inUnits.width, inUnits.height}.grown(-0.5),
                                 10,
                                 {ColorRole::Panel},
                                 true,
                                 {ColorRole::Line, 1},
                                 true});
    context.titleEnd = staging.hasSinglePicture() || !staging.shows("legend")
        ? context.body.x
        : drawTabs(context, cards, which);
    context.algorithm = view;
    kind.draw(context);
    for (std::size_t i = 0; view != nullptr && i < view->controls.size(); ++i) {
        auto& place = view->controls[i].rect;
        place = {place.x * factor, place.y * factor, place.width * factor, place.height * factor};
    }
    context.drawing.enlarge(factor, {});
    context.drawing.width = options.width;
    context.drawing.height = options.height;
    return {std::move(context.drawing), std::move(context.cells), context.showsAges};
}

EventId findWritingEvent(const CellSource& cell, const trace::StateSource& states, EventId cursor)
{
    if (cell.event || !cell.read) {
        return cell.event;
    }
    const auto contentAt = [&](std::uint64_t event) -> std::optional<std::string> {
        const auto state = states.at(EventId(event));
        const auto* node = state.node(cell.node);
        return node != nullptr && node->state.exists() ? std::optional(cell.read(node->state))
                                                       : std::nullopt;
    };
    const auto content = contentAt(cursor.value);
    if (!content) {
        return {};
    }
    // Search backwards with doubling steps until the content differs, then bisect to find the
    // change.
    auto same = cursor.value;
    std::uint64_t other = 0;
    for (std::uint64_t step = 1; step < same; step *= 2) {
        if (contentAt(same - step) != content) {
            other = same - step;
            break;
        }
        same -= step;
    }
    while (same - other > 1) {
        const auto middle = other + (same - other) / 2;
        (contentAt(middle) == content ? same : other) = middle;
    }
    return EventId(same);
}

} // namespace lightcone::render

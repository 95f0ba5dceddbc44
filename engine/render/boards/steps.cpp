#include "engine/render/boards/steps_data.h"
#include "engine/render/drawing/absence.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

// The board of steps shows each saga ("chain") with its steps from left to right and its
// compensations from right to left. The services' values are below.
namespace lightcone::render {

namespace {

constexpr double stepGap = 16;
constexpr double minStepPitch = 84;
constexpr double minChainHeight = 100;
constexpr double stepNumbersHeight = 46;

/// A few words below a cell.
struct StepRemark
{
    std::string text{};
    ColorRole color = ColorRole::Cursor;
};

/// The column layout of a row of cells. If not all cells fit, a count on each side shows how many
/// are hidden.
struct StepColumns
{
    std::size_t first = 0;
    std::size_t end = 0;
    double left = 0;
    double pitch = 0;

    StepColumns(const BoardContext& context, std::size_t count, std::size_t requested)
    {
        const auto& body = context.body;
        const double widest =
            context.staging.hasSinglePicture() ? body.width / 2 + stepGap / 2 : 190;
        constexpr double foldRoom = 28;
        const bool fits = static_cast<double>(count) * minStepPitch <= body.width + stepGap;
        const double room = body.width + stepGap - (fits ? 0 : 2 * foldRoom);
        const auto shown = std::max<std::size_t>(
            1, fits ? count : static_cast<std::size_t>(std::max(0.0, room / minStepPitch)));
        end = std::min(count, std::max(shown, requested + 2 - (shown == 1 ? 1 : 0)));
        first = end - std::min(end, shown);
        left = body.x + (fits ? 0 : foldRoom);
        pitch = std::min(widest, room / static_cast<double>(shown));
    }

    [[nodiscard]] Rect rect(std::size_t index, double y, double height) const
    {
        return {std::round(left + pitch * static_cast<double>(index - first)), y,
                std::floor(pitch - stepGap), height};
    }
};

/// Draws one saga into its horizontal band of the board.
class SagaPainter
{
public:
    SagaPainter(BoardContext& context, const SagaInstance& chain, std::size_t place, double top,
                double height)
        : m_context(context)
        , m_chain(chain)
        , m_bandIndex(place)
        , m_columns(context, chain.steps.size(), busiestStep())
        , m_top(top)
        , m_size(height >= 150 ? 11.5 : 10.5)
        , m_height(std::floor(std::clamp((height - 62) / 2, 14.0, 36.0)))
    {
        const double spare = std::clamp(height - 60 - 2 * m_height, 0.0, 70.0);
        m_forward = std::floor(top + 30 + spare * 0.25);
        m_back = std::floor(m_forward + m_height + 16 + spare * 0.55);
    }

    void draw()
    {
        drawTitle();
        for (auto i = m_columns.first; i < m_columns.end; ++i) {
            drawAction(i);
            drawUndo(i);
            drawArrows(i);
        }
        const auto& body = m_context.body;
        const double y = m_forward + m_height / 2 + 4;
        if (m_columns.first > 0) {
            m_context.drawText(
                {{body.x, y}, "+" + withThousandsSeparators(m_columns.first), ColorRole::Muted, 11},
                26);
        }
        if (const auto rest = m_chain.steps.size() - m_columns.end; rest > 0) {
            m_context.drawText({{body.x + body.width - 24, y},
                                "+" + withThousandsSeparators(rest),
                                ColorRole::Muted,
                                11},
                               26);
        }
    }

private:
    using StepState = StepExecution::State;
    using Style = CellStyle::Variant;

    /// Returns true if the step's compensation or withdrawal has begun, and can take effect.
    static bool isBeingUndone(const SagaStep& step)
    {
        return step.compensation.state != StepState::Ahead
            && step.compensation.state != StepState::TooLate;
    }

    /// Returns the index of the step that must stay visible: the step that compensation has
    /// reached, or else the last step that has begun.
    [[nodiscard]] std::size_t busiestStep() const
    {
        std::size_t busiest = 0;
        for (std::size_t i = 0; i < m_chain.steps.size(); ++i) {
            if (isBeingUndone(m_chain.steps[i])) {
                return i;
            }
            busiest = m_chain.steps[i].action.state != StepState::Ahead ? i : busiest;
        }
        return busiest;
    }

    [[nodiscard]] StepRemark status() const
    {
        const auto any = [&](auto test) { return std::ranges::any_of(m_chain.steps, test); };
        switch (m_chain.end) {
        case SagaInstance::Outcome::None:
            return {m_chain.number == 0 ? "not started" : "", ColorRole::Muted};
        case SagaInstance::Outcome::Completed:
            return {"completed", ColorRole::Good};
        case SagaInstance::Outcome::Compensated:
            return any([](const SagaStep& step) {
                return step.compensation.state == StepState::Done;
            })
                ? StepRemark{"compensated", ColorRole::Cursor}
                : StepRemark{"nothing done", ColorRole::Bad};
        case SagaInstance::Outcome::Forgotten:
            return {"abandoned midway", ColorRole::Bad};
        case SagaInstance::Outcome::Open:
            break;
        }
        if (any([](const SagaStep& step) {
                return step.compensation.state == StepState::Parked;
            })) {
            return {"needs an operator", ColorRole::Bad};
        }
        return any(isBeingUndone) ? StepRemark{"compensating", ColorRole::Cursor} : StepRemark{};
    }

    void drawTitle()
    {
        const auto& body = m_context.body;
        const auto type = dataDisplayName(m_chain.type, m_context.vocabulary);
        const auto name = m_chain.number == 0
            ? type
            : fmt::format("{} {} · {}",
                          m_context.vocabulary.displayName(m_context.path("chainWord")),
                          m_chain.number, type);
        m_context.drawText({{body.x, m_top + 10}, name, ColorRole::Text, 11.5, Typeface::UiBold},
                           body.width * 0.6);
        const auto text = status();
        m_context.drawText({{body.x + body.width, m_top + 10},
                            m_context.vocabulary.translate(text.text),
                            text.color,
                            11.5,
                            Typeface::UiBold,
                            Align::Right},
                           body.width * 0.38);
    }

    void centred(std::size_t index, double y, const std::string& text, ColorRole color,
                 Typeface face, const HitTarget& target = {})
    {
        m_context.drawText(
            {{m_columns.rect(index, 0, 0).centre().x, y}, text, color, m_size, face, Align::Centre},
            m_columns.pitch - 8, target);
    }

    void remark(std::size_t index, double cellTop, const StepRemark& text)
    {
        centred(index, cellTop + m_height + m_size + 1.5, m_context.vocabulary.translate(text.text),
                text.color, Typeface::UiBold);
    }

    [[nodiscard]] StepRemark troubleOf(const StepExecution& action) const
    {
        if (action.writeStatus == WriteStatus::Lost) {
            return {"lost in the crash", ColorRole::Bad};
        }
        if (action.state == StepState::Parked) {
            return {fmt::format("parked after {}×", action.failures), ColorRole::Bad};
        }
        if (action.state == StepState::Asked && action.failures > 0) {
            return {action.lockedOut ? "blocked" : fmt::format("failed {}×", action.failures),
                    ColorRole::Bad};
        }
        if (action.state == StepState::Asked) {
            return {action.requestCount > 1 ? fmt::format("sent {}×", action.requestCount)
                                            : "pending"};
        }
        if (action.state == StepState::Done && action.writeStatus == WriteStatus::Writing
            && m_context.staging.shows("disks")) {
            return {"not on disk", ColorRole::Muted};
        }
        if (action.state == StepState::Done && action.requestCount > 1) {
            return {fmt::format("sent {}×", action.requestCount), ColorRole::Muted};
        }
        return action.isReplyPending ? StepRemark{"no response yet"} : StepRemark{};
    }

    [[nodiscard]] StepRemark remarkOn(const SagaStep& step) const
    {
        const auto& action = step.action;
        if (action.state == StepState::Refused) {
            return {"declined", ColorRole::Bad};
        }
        if (action.state == StepState::Withdrawn) {
            return {"never ran", ColorRole::Muted};
        }
        if (action.state == StepState::Asked && step.compensation.state != StepState::Ahead) {
            return {"timed out", ColorRole::Bad};
        }
        if (!step.read.empty() && action.writeStatus != WriteStatus::Lost) {
            return step.dirty
                ? StepRemark{"dirty read of " + step.read, warningColor(m_context.vocabulary)}
                : StepRemark{"has read " + step.read, ColorRole::Calm};
        }
        return troubleOf(action);
    }

    void cell(std::size_t index, bool undo, CellStyle look)
    {
        const auto& step = m_chain.steps[index];
        const auto& action = undo ? step.compensation : step.action;
        look.struck = look.struck || action.writeStatus == WriteStatus::Lost;
        auto source = cellWrittenBy(
            step.node, action.event, std::string(m_context.path("entries")),
            action.reason.empty() ? look.text : m_context.vocabulary.translate(action.reason));
        if (action.state == StepState::Ahead || action.state == StepState::Asked) {
            source.read = nullptr; // the service has no record of this action yet
        }
        m_context.drawCell(
            m_columns.rect(index, undo ? m_back : m_forward, m_height), look,
            fmt::format("{} {} {} {}", m_bandIndex, index, undo, static_cast<int>(action.state)),
            std::move(source));
    }

    void drawAction(std::size_t index)
    {
        const auto& step = m_chain.steps[index];
        const auto* node = m_context.state.node(step.node);
        if (node != nullptr) {
            const bool crashed = node->life == trace::Life::Crashed;
            const auto name = m_context.about.nameOf(step.node);
            centred(index, m_forward - 5,
                    crashed ? fillPlaceholders(downNodeLabels(m_context.about, m_context.trace,
                                                              step.node, m_context.state.event,
                                                              m_context.vocabulary)
                                                   .sign,
                                               {name})
                            : name,
                    crashed                                  ? ColorRole::Bad
                        : m_context.isHighlighted(step.node) ? ColorRole::Cursor
                                                             : ColorRole::Muted,
                    Typeface::Ui, {HitTarget::Kind::Node, node->lastStep, step.node});
        }
        const auto is = step.action.state;
        CellStyle look{is == StepState::Unknown                                ? Style::Unknown
                           : is == StepState::Done || is == StepState::Refused ? Style::Solid
                                                                               : Style::Dashed,
                       dataDisplayName(step.name, m_context.vocabulary),
                       is == StepState::Done          ? ColorRole::Good
                           : is == StepState::Refused ? ColorRole::Bad
                           : is == StepState::Asked   ? ColorRole::Cursor
                                                      : ColorRole::Muted};
        look.struck = is == StepState::Withdrawn;
        cell(index, false, look);
        remark(index, m_forward, remarkOn(step));
    }

    void drawUndo(std::size_t index)
    {
        const auto& step = m_chain.steps[index];
        const auto is = step.compensation.state;
        // A pivot separates the compensable steps from the later steps. If the pivot is the last
        // step, there is nothing to separate.
        const bool divides =
            step.pivot && index + 1 < m_chain.steps.size() && m_context.staging.shows("pivot");
        const auto text = m_context.vocabulary.translate(
            is == StepState::Withdrawn ? "tombstone"
                                       : (step.pivot ? "withdraw " : "undo ")
                    + dataDisplayName(step.name, m_context.vocabulary));
        if (is == StepState::TooLate) {
            cell(index, true, {Style::Solid, text, ColorRole::Muted, {}, true});
            remark(index, m_back, {"too late", ColorRole::Muted});
        } else if (is != StepState::Ahead) {
            cell(index, true,
                 {is == StepState::Asked ? Style::Dashed : Style::Solid, text,
                  is == StepState::Parked ? ColorRole::Bad : ColorRole::Cursor});
            remark(index, m_back, troubleOf(step.compensation));
        } else if (step.compensable && m_context.staging.shows("undo")) {
            cell(index, true, {Style::Empty, text});
        } else if (divides) {
            const bool passed = step.action.state == StepState::Done && !m_context.isQuestionOpen();
            const double y = m_back + m_height / 2 + 4;
            centred(index, y, m_context.vocabulary.translate("pivot"), ColorRole::Strong,
                    Typeface::UiBold);
            centred(index, y + m_size + 3,
                    passed ? m_context.vocabulary.translate("cannot undo") : "", ColorRole::Strong,
                    Typeface::Ui);
        }
        if (divides) {
            const auto rect = m_columns.rect(index, m_forward, m_height);
            const double x = rect.x + rect.width + 4;
            m_context.drawing.add(LineItem{{x, m_forward - 12},
                                           {x, m_back + m_height + 8},
                                           {ColorRole::Strong, 1.5, Dash::Dashed}});
        }
    }

    void arrow(Point from, Point to, ColorRole color)
    {
        m_context.drawing.add(LineItem{from, to, {color, 1.6}, true});
    }

    /// Draws the arrow to the next step, and the arrow that leads back to this step's compensation.
    void drawArrows(std::size_t index)
    {
        const auto& steps = m_chain.steps;
        const auto rect = m_columns.rect(index, m_forward, m_height);
        const double right = rect.x + rect.width + 1;
        const double low = m_back + m_height / 2;
        if (index + 1 >= m_columns.end) {
            return;
        }
        const auto& next = steps[index + 1];
        arrow({right, rect.centre().y}, {right + stepGap - 2, rect.centre().y},
              next.action.state == StepState::Ahead ? ColorRole::Faint : ColorRole::Good);
        if (!isBeingUndone(steps[index])) {
            return;
        }
        if (isBeingUndone(next)) {
            arrow({right + stepGap - 2, low}, {right, low}, ColorRole::Cursor);
        } else if (next.action.state == StepState::Refused) {
            arrow({right + stepGap + 4, m_forward + m_height + 2}, {right, low}, ColorRole::Cursor);
        }
    }

    BoardContext& m_context;
    const SagaInstance& m_chain;
    std::size_t m_bandIndex;
    StepColumns m_columns;
    double m_top;
    double m_size; ///< the font size of remarks
    double m_height; ///< the height of a cell
    double m_forward = 0; ///< the top of the actions
    double m_back = 0; ///< the top of the compensations
};

/// Returns a value's history, such as "seats 5→4→5". The oldest values are dropped until the text
/// fits.
std::string stepNumberText(const BoardContext& context, const ServiceValue& number, double room)
{
    for (auto first = number.values.begin();; ++first) {
        auto text = fmt::format("{} {}{}", dataDisplayName(number.key, context.vocabulary),
                                first == number.values.begin() ? "" : "→",
                                fmt::join(first, number.values.end(), "→"));
        const double width = context.measure.width(text, Typeface::Data, 9.5);
        if (width <= room) {
            return text;
        }
        if (first + 1 == number.values.end()) {
            // A long value leaves no room for the key, so it is shown alone.
            const auto value = fmt::to_string(*first);
            return value.size() > 6 ? value : text;
        }
    }
}

void drawNumbersOfService(BoardContext& context, NodeId node,
                          const std::vector<ServiceValue>& numbers, const Rect& place, bool locks)
{
    const auto* state = context.state.node(node);
    const auto shown = std::min<std::size_t>(numbers.size(), 2);
    const auto more =
        numbers.size() > shown ? " +" + withThousandsSeparators(numbers.size() - shown) : "";
    context.drawText({{place.centre().x, place.y + 8},
                      context.about.nameOf(node) + more,
                      context.isHighlighted(node) ? ColorRole::Cursor : ColorRole::Muted,
                      10.5,
                      Typeface::Ui,
                      Align::Centre},
                     place.width, {HitTarget::Kind::Node, state->lastStep, node});
    Rect rect{place.x, place.y + 12, place.width, shown > 1 ? 15.0 : 26.0};
    if (numbers.empty()) {
        const bool unknown = !state->state.exists() && state->life != trace::Life::NotStarted;
        context.drawCell(rect, {unknown ? CellStyle::Variant::Unknown : CellStyle::Variant::Empty},
                         {}, {});
    }
    for (std::size_t i = 0; i < shown; ++i, rect.y += rect.height + 2) {
        const auto& number = numbers[i];
        const auto path =
            fmt::format("{}.{}", context.path("store", describe::Facet::Store), number.key);
        context.drawCell(
            rect,
            {number.pending ? CellStyle::Variant::Dashed : CellStyle::Variant::Solid,
             stepNumberText(context, number, rect.width - 6),
             number.pending && locks                          ? warningColor(context.vocabulary)
                 : number.pending || number.values.size() > 1 ? ColorRole::Calm
                                                              : ColorRole::Faint},
            fmt::format("{} {}", node.value, number.key),
            cellWrittenBy(node, {}, path,
                          fmt::format("{} {}", number.key, fmt::join(number.values, "→"))));
    }
}

/// Draws the services' values. Returns the first locked key, or an empty string.
std::string drawNumbersOfSteps(BoardContext& context, const SagaBoardData& facts, double top,
                               std::size_t lines)
{
    const auto& body = context.body;
    const bool locks = CardValue(context, &context.about.parameters).satisfies("locks");
    context.drawing.add(LineItem{{body.x, top}, {body.x + body.width, top}, {ColorRole::Line, 1}});
    std::size_t busiest = 0;
    std::size_t index = 0;
    std::string locked;
    for (const auto& [node, numbers] : facts.numbers) {
        for (const auto& number : numbers) {
            busiest = number.values.size() > 1 ? index : busiest;
            locked = locks && number.pending && locked.empty() ? number.key : locked;
        }
        ++index;
    }
    const auto count = facts.numbers.size();
    const auto perLine = (count + lines - 1) / lines;
    const StepColumns columns(context, perLine, busiest);
    index = 0;
    for (const auto& [node, numbers] : facts.numbers) {
        const auto column = index % perLine;
        const auto line = index++ / perLine;
        if (column >= columns.first && column < columns.end && context.staging.shows(node)) {
            auto place =
                columns.rect(column, top + 5 + stepNumbersHeight * static_cast<double>(line), 0);
            place.x -= 5;
            place.width += 10;
            drawNumbersOfService(context, node, numbers, place, locks);
        }
    }
    if (const auto rest = perLine - (columns.end - columns.first); rest > 0) {
        context.drawText({{body.x + body.width - 20, top + 34},
                          "+" + withThousandsSeparators(rest),
                          ColorRole::Muted,
                          11},
                         26);
    }
    return locked;
}

/// Returns the number of lines for the services' values: two if one line is too short and two
/// suffice, and otherwise one.
std::size_t linesOfServices(const BoardContext& context, std::size_t services)
{
    const auto perLine = static_cast<std::size_t>((context.body.width + stepGap) / minStepPitch);
    const bool hasRoom = context.body.height >= 2 * stepNumbersHeight + minChainHeight;
    return hasRoom && services > perLine && services <= 2 * perLine ? 2 : 1;
}

/// Draws the captions: the locked key, the counters that the card marks as warnings, and the reason
/// why a step was refused.
void drawCaptionsOfSteps(BoardContext& context, const SagaBoardData& facts,
                         const std::string& locked)
{
    const auto& words = context.vocabulary;
    const double right = context.body.x + context.body.width;
    if (!locked.empty()) {
        context.drawCaption(words.translate(dataDisplayName(locked, words) + " is locked"),
                            warningColor(words), 0);
    }
    for (const auto& field : context.card.fields) {
        std::uint64_t count = 0;
        for (const auto& node : context.state.nodes) {
            count += field.meaning == "warning"
                ? numberIn(ValueFormatter(context.about, node).find(field.path)).value_or(0)
                : 0;
        }
        if (count > 0 && !context.isQuestionOpen()) {
            auto name = hyphenatedName(field.path);
            std::ranges::replace(name, '-', ' ');
            context.drawCaption(fmt::format("{} ×{}", words.translate(name), count),
                                warningColor(words), 0);
        }
    }
    for (const auto& chain : facts.chains) {
        for (const auto& step : chain.steps) {
            if (step.action.state == StepExecution::State::Refused && !step.action.reason.empty()) {
                context.drawCaption(words.translate(step.action.reason), ColorRole::Bad, right);
                return;
            }
        }
    }
}

} // namespace

void drawSteps(BoardContext& context)
{
    context.centreBody(stepNumbersHeight + 2.2 * minChainHeight);
    const auto heightAbove = [&](std::size_t lines) {
        return context.body.height - stepNumbersHeight * static_cast<double>(lines);
    };
    const auto bandsAbove = [&](std::size_t lines) {
        return static_cast<std::size_t>(
            std::clamp(heightAbove(lines) / minChainHeight, 1.0, context.isInLesson() ? 3.0 : 2.0));
    };
    auto facts = sagaBoardDataOf(context, bandsAbove(1));
    if (facts.chains.empty()) {
        drawProgressOfNodes(context);
        return;
    }
    const auto lines = linesOfServices(context, facts.numbers.size());
    if (facts.chains.size() > bandsAbove(lines)) {
        facts = sagaBoardDataOf(context, bandsAbove(lines));
    }
    // Outside lessons, a saga keeps its band's size while other sagas come and go.
    const double room = heightAbove(lines);
    const double height = std::floor(
        room / static_cast<double>(context.isInLesson() ? facts.chains.size() : bandsAbove(lines)));
    for (std::size_t i = 0; i < facts.chains.size(); ++i) {
        SagaPainter(context, facts.chains[i], i, context.body.y + height * static_cast<double>(i),
                    height)
            .draw();
    }
    drawCaptionsOfSteps(context, facts,
                        drawNumbersOfSteps(context, facts, context.body.y + room, lines));
    std::vector<std::string> parts{context.vocabulary.translate("dashed: pending")};
    if (facts.hidden > 0) {
        parts.insert(
            parts.begin(),
            context.vocabulary.translate(fmt::format("{} more in progress", facts.hidden)));
    }
    context.drawLegendText(parts);
}

} // namespace lightcone::render

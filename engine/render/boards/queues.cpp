#include "engine/analysis/requests/request_model.h"
#include "engine/describe/text.h"
#include "engine/render/boards/per_node.h"
#include "engine/render/boards/queue_lane.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/topology/topology_load.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <map>
#include <tuple>

// The board of queues has a lane and some metrics for each node that serves requests.
namespace lightcone::render {

using describe::Value;

namespace {

constexpr double queueHead = 18;
constexpr double choicesHeight = 28;
constexpr double minTrack = 110;
constexpr double minFlow = 380;
constexpr double flowPitch = 92;

/// A column that shows one metric for each lane.
struct QueueColumn
{
    std::string title;
    double width = 0;
    std::vector<std::string> texts{};
    std::vector<CellSource> cells{};
    std::vector<bool> alarms{};
};

/// Returns true if the board shows this setting. If the card also gives conditions for it, such as
/// "timeIf" for "time", the run's parameters must satisfy at least one of them.
bool queueShows(const BoardContext& context, const std::string& meaning)
{
    const ValueFormatter parameters(context.about, &context.about.parameters);
    const auto condition = meaning + "If";
    return !context.path(meaning).empty() && context.showsField(meaning)
        && (context.path(condition).empty()
            || std::ranges::any_of(context.card.fields, [&](const node::FieldCard& field) {
                   return field.meaning == condition && parameters.holds(field.path);
               }));
}

class QueueBoard
{
public:
    QueueBoard(BoardContext& context, const QueueBoardData& queues)
        : m_context(context)
        , m_queues(queues)
        , m_lanes(queues.lanes)
        , m_flows(context.staging.board == "flow")
    {
        std::erase_if(m_lanes,
                      [&](const QueueLane& lane) { return !context.staging.shows(lane.node->id); });
    }

    void draw()
    {
        const auto& body = m_context.body;
        const auto all = m_lanes.size();
        const bool hasChoices = !m_context.path("request").empty() && all > 1 && body.height > 170
            && m_context.staging.shows("choices");
        const double room = body.height - queueHead - (hasChoices ? choicesHeight : 0);
        const auto maximum = static_cast<std::size_t>(std::max(2.0, room / (m_flows ? 38 : 19)));
        chooseLanes(maximum);
        m_pitch = std::floor(std::min(
            m_flows ? flowPitch : 52.0,
            room / static_cast<double>(std::max<std::size_t>(std::min(m_shown + 1, all), 1))));
        if (m_flows) {
            m_height = m_pitch;
            const double right = drawColumns(body.x + minFlow);
            drawQueueFlow(m_context, m_queues, m_lanes,
                          {body.x, y(0), right - body.x, y(m_shown) - y(0)}, m_pitch);
        } else {
            m_height = std::min(28.0, std::floor(m_pitch * 0.82));
            drawLanes();
        }
        if (m_shown < all) {
            m_context.drawText(
                {{body.x, y(m_shown) + 12},
                 m_context.vocabulary.counted(all - m_shown, "1 more node", "{} more nodes"),
                 ColorRole::Muted,
                 10.5},
                body.width);
        }
        const double top = std::min(y(std::min(m_shown + 1, all)) + 4, body.y + body.height - 22);
        if (hasChoices && (m_context.options.request || m_context.path("waited").empty())) {
            drawChoices(top);
        } else if (hasChoices) {
            drawAnswers(top);
        }
    }

private:
    [[nodiscard]] double y(std::size_t row) const
    {
        return m_context.body.y + queueHead + m_pitch * static_cast<double>(row);
    }

    void chooseLanes(std::size_t maximum)
    {
        std::vector<const trace::NodeState*> nodes;
        nodes.reserve(m_lanes.size());
        for (const auto& lane : m_lanes) {
            nodes.push_back(lane.node);
        }
        nodes = m_context.selectNodesToFit(
            std::move(nodes), maximum, maximum - 1, [this](const trace::NodeState& node) {
                return std::ranges::find(m_lanes, &node, &QueueLane::node)->health;
            });
        std::erase_if(m_lanes, [&](const QueueLane& lane) {
            return !std::ranges::contains(nodes, lane.node);
        });
        m_shown = m_lanes.size();
    }

    void drawLanes()
    {
        const auto& body = m_context.body;
        double names = 24;
        for (std::size_t i = 0; i < m_shown; ++i) {
            const auto name = m_context.about.nameOf(m_lanes[i].node->id);
            names = std::max(names, m_context.measure.width(name, Typeface::UiBold, 13));
        }
        const double left = body.x + std::min(names, body.width / 4) + 8;
        const double right = drawColumns(left + minTrack);
        const auto path = m_context.path("queue", describe::Facet::Level);
        m_context.drawText({{left + 4, body.y + 11},
                            m_context.vocabulary.displayName(path),
                            ColorRole::Muted,
                            10.5},
                           right - left);
        for (std::size_t i = 0; i < m_shown; ++i) {
            drawLane(m_lanes[i], {left, y(i), right - left, m_height});
        }
    }

    void drawLane(const QueueLane& lane, const Rect& track)
    {
        const auto& node = *lane.node;
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        const double x = m_context.body.x;
        const double base = track.centre().y + 4.5;
        m_context.drawText({{x, base},
                            m_context.about.nameOf(node.id),
                            m_context.isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                            13,
                            Typeface::UiBold},
                           track.x - x - 6, target);
        drawQueueTrack(m_context, lane, track, true);
        if (m_context.options.request && m_context.options.request->involvesNode(node.id)) {
            m_context.drawFrame(track.grown(-2), ColorRole::Cursor);
        }
    }

    /// Returns a cell source that leads to the last change of the chooser's value for the lane's
    /// node.
    [[nodiscard]] CellSource cellAbout(const QueueLane& lane, const trace::NodeState* chooser,
                                       std::string_view meaning) const
    {
        auto read = [path = std::string(m_context.path(meaning)), node = lane.node->id,
                     place = lane.rowIndex](const Value& state) {
            const auto* value = valueForNode(state, path, node, place);
            return value != nullptr && value->exists() ? describe::toText(*value, {}) : "";
        };
        return chooser != nullptr ? CellSource{chooser->id, std::move(read)} : CellSource{};
    }

    void addColumn(const std::string& title, double width, std::string_view meaning,
                   const trace::NodeState* chooser,
                   const std::function<std::string(const QueueLane&)>& textOf)
    {
        auto& column = m_columns.emplace_back(QueueColumn{title});
        column.width =
            std::max(width, std::min(70.0, m_context.measure.width(title, Typeface::Ui, 10.5) + 9));
        const auto timeout = requestTimeoutOf(m_context.about);
        for (std::size_t i = 0; i < m_shown; ++i) {
            const auto& lane = m_lanes[i];
            const bool isKnown = chooser != nullptr && chooser->state.exists();
            const bool isChooser = std::ranges::contains(m_queues.balancers, lane.node);
            column.texts.push_back(isChooser ? "" : isKnown ? textOf(lane) : "?");
            column.cells.push_back(cellAbout(lane, chooser, meaning));
            column.alarms.push_back(meaning == "time" && lane.time
                                    && waitColor(*lane.time, timeout) == ColorRole::Bad);
        }
    }

    /// Adds a numeric column. If the card gives several paths for the meaning, their values are
    /// summed.
    void addNumbers(const std::string& title, const std::string& meaning,
                    const trace::NodeState* chooser)
    {
        const double factor = meaning == "score" && chooser != nullptr ? scoreFactor(*chooser) : 1;
        addColumn(title, 30, meaning, chooser, [&](const QueueLane& lane) {
            double sum = 0;
            for (const auto& field : m_context.card.fields) {
                sum += field.meaning == meaning
                    ? numberOrZero(
                          valueForNode(chooser->state, field.path, lane.node->id, lane.rowIndex))
                    : 0;
            }
            return fmt::format("{:.0f}", std::round(sum * factor) + 0.0);
        });
    }

    /// Returns the factor that converts scores to the unit of the weights. It is not 1 if the
    /// chooser stores its scores as fractions of a request.
    [[nodiscard]] double scoreFactor(const trace::NodeState& chooser) const
    {
        const auto text = m_context.path("scoreOfRequest");
        std::uint64_t request = 0;
        std::from_chars(text.data(), text.data() + text.size(), request);
        double weights = 0;
        for (const auto& lane : m_queues.lanes) {
            weights += numberOrZero(valueForNode(chooser.state, m_context.path("weight"),
                                                 lane.node->id, lane.rowIndex));
        }
        return request > 0 ? weights / static_cast<double>(request) : 1;
    }

    /// Returns up to two keys that were recently sent to the node more than once, the most frequent
    /// key first.
    [[nodiscard]] std::string keysOf(const QueueLane& lane) const
    {
        std::map<std::string, int> counts;
        for (const auto* send : m_queues.sends) {
            if (send->peer == lane.node->id) {
                const auto message = send->payload->describe();
                ++counts[ValueFormatter(m_context.about, &message)
                             .formatPath(m_context.path("key"), m_context.vocabulary)];
            }
        }
        std::vector<std::string> keys;
        for (int taken = 0; taken < 2 && !counts.empty(); ++taken) {
            const auto maximum = std::ranges::max_element(
                counts, [](const auto& a, const auto& b) { return a.second < b.second; });
            if (maximum->second > 1) {
                keys.push_back(maximum->first);
            }
            counts.erase(maximum);
        }
        return fmt::format("{}", fmt::join(keys, " "));
    }

    /// Makes the columns, the most important one first.
    void chooseColumns()
    {
        const auto& words = m_context.vocabulary;
        const auto& choosers = m_queues.balancers;
        const auto* first = choosers.empty() ? nullptr : choosers.front();
        if (queueShows(m_context, "time") && m_context.staging.shows("times")) {
            addColumn(words.translate("peak time"), 58, "time", first, laneLatencyText);
        }
        if (queueShows(m_context, "share") && m_context.staging.shows("shares")) {
            addColumn(words.translate("share"), 48, "share", first,
                      [](const QueueLane& lane) { return percentText(lane.share.value_or(0)); });
        }
        for (const std::string meaning : {"weight", "score", "reported", "open"}) {
            const bool byName = choosers.size() > 1 && meaning != "score";
            const auto count = byName ? std::min<std::size_t>(choosers.size(), 3) : 1;
            for (auto i = queueShows(m_context, meaning) ? count : 0; i > 0; --i) {
                const auto* chooser = byName ? choosers[i - 1] : first;
                const auto title = words.translate(meaning);
                addNumbers(byName ? m_context.about.nameOf(chooser->id) + " " + title : title,
                           meaning, chooser);
            }
        }
        if (queueShows(m_context, "key")) {
            addColumn(words.translate("hot key"), 74, {}, first,
                      [&](const QueueLane& lane) { return keysOf(lane); });
        }
    }

    /// Draws the columns that fit to the right of x = `minimum`. Returns the x where the tracks
    /// end.
    double drawColumns(double minimum)
    {
        chooseColumns();
        double right = m_context.body.x + m_context.body.width;
        for (auto& column : m_columns) {
            if (right - column.width < minimum) {
                break;
            }
            m_context.drawText({{right, m_context.body.y + 11},
                                column.title,
                                ColorRole::Muted,
                                10.5,
                                Typeface::Ui,
                                Align::Right},
                               column.width - 2);
            for (std::size_t i = 0; i < m_shown; ++i) {
                m_context.drawText({{right, y(i) + m_height / 2 + 4},
                                    column.texts[i],
                                    column.alarms[i] ? ColorRole::Bad : ColorRole::Text,
                                    12,
                                    Typeface::Data,
                                    Align::Right},
                                   column.width - 2,
                                   m_context.hitTargetOf(std::move(column.cells[i])));
            }
            right -= column.width;
        }
        return right - 2;
    }

    /// Draws the latest responses to clients, the newest on the right. Each box shows the node that
    /// served the request, and how long the request waited.
    void drawAnswers(double top)
    {
        constexpr double pitch = 84;
        const auto& body = m_context.body;
        const TextItem title{
            {body.x, top + 14}, m_context.vocabulary.translate("waited"), ColorRole::Muted, 10.5};
        const double left =
            body.x + m_context.measure.width(title.text, title.face, title.size) + 10;
        const auto maximum = static_cast<std::size_t>((body.x + body.width + 3 - left) / pitch);
        std::vector<std::tuple<EventId, NodeId, Duration>> answers;
        m_context.visitEventsBackwards(1000, [&](EventId id, const trace::Event& event) {
            if (event.kind == trace::Kind::Reply && event.payload && answers.size() < maximum) {
                const auto reply = event.payload->describe();
                const ValueFormatter scope(m_context.about, &reply);
                const auto* node =
                    valueOfKind(scope.find(m_context.path("servedBy")), describe::ShapeKind::Node);
                const auto* waited = valueOfKind(scope.find(m_context.path("waited")),
                                                 describe::ShapeKind::Duration);
                if (node != nullptr && waited != nullptr) {
                    answers.emplace(answers.begin(), id, node->asNode(), waited->asDuration());
                }
            }
            return answers.size() < maximum;
        });
        if (!answers.empty()) {
            m_context.drawText(title, body.width);
        }
        Rect box{left, top, pitch - 3, 20};
        for (const auto& [id, node, waited] : answers) {
            const auto subject = m_context.hitTargetOf({node, {}, id});
            m_context.drawing.add(RectItem{box, 5, {ownerColor(m_context.about, node), 0.25}},
                                  subject);
            m_context.drawText(
                {{box.centre().x, top + 14},
                 m_context.about.nameOf(node) + " · " + laneLatencyText({.time = waited}),
                 ColorRole::Text,
                 11,
                 Typeface::Ui,
                 Align::Centre},
                box.width - 2, subject);
            box.x += pitch;
        }
    }

    /// Returns the Send events that took requests to a lane, the newest first.
    [[nodiscard]] std::vector<EventId> choices() const
    {
        auto sends = m_queues.sendIds;
        if (const auto& request = m_context.options.request;
            request && m_context.trace != nullptr) {
            sends.assign(request->events.rbegin(), request->events.rend());
        }
        std::erase_if(sends, [&](EventId id) {
            const auto& event = (*m_context.trace)[id];
            return id > m_context.state.event || event.kind != trace::Kind::Send
                || std::ranges::none_of(m_queues.lanes, [&](const QueueLane& lane) {
                       return lane.node->id == event.peer;
                   });
        });
        return sends;
    }

    /// Draws the nodes that received the latest requests, or the focused request, from old to new.
    void drawChoices(double top)
    {
        const auto& body = m_context.body;
        const TextItem title{{body.x, top + 14},
                             m_context.vocabulary.translate(m_context.options.request
                                                                ? "this request went to"
                                                                : "recent picks"),
                             ColorRole::Muted,
                             10.5};
        const double left =
            body.x + m_context.measure.width(title.text, title.face, title.size) + 10;
        constexpr double pitch = 30;
        auto chosen = choices();
        const double room = std::max(body.x + body.width + 3 - left, 0.0);
        chosen.resize(std::min(chosen.size(), static_cast<std::size_t>(room / pitch)));
        std::ranges::reverse(chosen);
        if (!chosen.empty()) {
            m_context.drawText(title, body.width);
        }
        for (std::size_t place = 0; place < chosen.size(); ++place) {
            const auto& send = (*m_context.trace)[chosen[place]];
            const Rect box{left + pitch * static_cast<double>(place), top, pitch - 3, 20};
            const auto subject = m_context.hitTargetOf({send.node, {}, chosen[place]});
            m_context.drawing.add(RectItem{box,
                                           5,
                                           {ownerColor(m_context.about, send.peer), 0.25},
                                           true,
                                           {ColorRole::Text, 1.3},
                                           place + 1 == chosen.size()},
                                  subject);
            m_context.drawText({{box.centre().x, top + 14},
                                m_context.about.nameOf(send.peer),
                                ColorRole::Text,
                                11,
                                Typeface::Ui,
                                Align::Centre},
                               box.width - 2, subject);
        }
    }

    BoardContext& m_context;
    const QueueBoardData& m_queues;
    std::vector<QueueLane> m_lanes; ///< only the lanes that the lesson shows
    bool m_flows;
    std::vector<QueueColumn> m_columns{};
    std::size_t m_shown = 0;
    double m_pitch = 0;
    double m_height = 0;
};

/// Returns the rate per second of requests or of responses, estimated from the most recent ones.
/// Returns nullopt if there are too few. Refused requests do not count as responses, because no
/// server has processed them.
std::optional<std::int64_t> recentRate(const BoardContext& context, trace::Kind kind)
{
    constexpr std::size_t minCount = 8;
    constexpr std::size_t maxCount = 60;
    if (context.trace == nullptr) {
        return std::nullopt;
    }
    const analysis::requests::RequestModel model(*context.trace, context.state.event);
    const auto since = context.state.now - std::chrono::milliseconds(500);
    std::vector<Instant> times;
    if (kind == trace::Kind::Request) {
        for (const auto id : model.begunSince(since)) {
            times.push_back((*context.trace)[id].at);
        }
    } else {
        for (const auto& request : model.endedIn(since, Instant::max())) {
            if (request.isDone()) {
                times.push_back(request.ended);
            }
        }
    }
    const auto count = std::min(times.size(), maxCount);
    const std::chrono::duration<double> span =
        count < minCount ? Duration{} : times.back() - times[times.size() - count];
    if (span < std::chrono::milliseconds(10)) {
        return std::nullopt;
    }
    return std::llround(static_cast<double>(count - 1) / span.count());
}

/// Draws the senders' non-zero counters, followed by the rates of arriving and leaving requests.
void drawQueueTotals(BoardContext& context)
{
    const auto senders = context.members("senders");
    double x = context.body.x;
    const auto write = [&](std::string words, ColorRole color, Typeface face) {
        const TextItem text{{x, context.captionBaseline()}, std::move(words), color, 12, face};
        const double width = context.measure.width(text.text, text.face, text.size);
        if (x + width <= context.body.x + context.body.width) {
            context.drawing.add(text);
            x += width + 18;
        }
    };
    for (const auto& field : context.card.fields) {
        if (field.meaning != "total" && field.meaning != "badTotal") {
            continue;
        }
        std::uint64_t sum = 0;
        for (const auto* node : senders) {
            sum += numberIn(ValueFormatter(context.about, *node).find(field.path)).value_or(0);
        }
        if (sum > 0 && context.staging.shows("counts")) {
            write(context.vocabulary.displayName(field.path) + " " + withThousandsSeparators(sum),
                  field.meaning == "total" ? ColorRole::Text : ColorRole::Bad, Typeface::UiBold);
        }
    }
    for (const auto& [kind, word] :
         {std::pair(trace::Kind::Request, "arriving"), std::pair(trace::Kind::Reply, "leaving")}) {
        if (const auto rate = recentRate(context, kind); rate && context.staging.shows("rates")) {
            write(context.vocabulary.translate(fmt::format("{}: {}/s", word, *rate)),
                  ColorRole::Text, Typeface::Ui);
        }
    }
}

} // namespace

void drawQueues(BoardContext& context)
{
    const auto queues = queuesOf(context);
    const bool flows = context.staging.board == "flow";
    if (flows) {
        context.centreBody(queueHead + choicesHeight
                           + flowPitch * static_cast<double>(queues.lanes.size()));
    }
    if (flows || context.options.request || !drawQueueRegions(context, queues)) {
        QueueBoard(context, queues).draw();
    }
    drawQueueTotals(context);
    std::vector<std::string> parts;
    if (!context.path("atWork").empty()) {
        parts = {context.vocabulary.translate("dot: a request")};
        if (!flows) {
            parts.push_back(context.vocabulary.translate("ring: being served"));
        }
    }
    if (context.showsAges || !parts.empty()) {
        const auto late =
            std::chrono::round<std::chrono::milliseconds>(requestTimeoutOf(context.about) * 2 / 3);
        parts.push_back(context.vocabulary.translate("red: over " + trace::millisecondsText(late)));
    }
    context.drawLegendText(parts);
}

} // namespace lightcone::render

#include "engine/picture/topology/topology_labels.h"
#include "engine/picture/topology/topology_load.h"
#include "engine/picture/topology/topology_wires.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::picture {

namespace {

constexpr std::size_t mostNamed = 16; ///< with more messages than this, they are drawn as dots
constexpr std::size_t mostNamedOnLink = 4; ///< the same for one link
constexpr double farthest = 60; ///< from a label to its message
constexpr double dotStep = 4; ///< dots that are nearer to each other than this become one

std::string textOf(const Wiring& wiring, const node::PayloadPtr& payload)
{
    if (!payload) {
        return "?";
    }
    const auto text = wiring.context.options.words.content(*payload, wiring.context.about.names());
    return fitted(wiring.context.measure, text, Typeface::UiBold, 10.5, 130);
}

/// How far a message under way has come, from 0 to 1. Held ones wait in the middle.
double shareOf(const trace::Flight& flight, Instant now)
{
    const auto whole = static_cast<double>((flight.due - flight.sent).count());
    const auto gone = static_cast<double>((now - flight.sent).count());
    return flight.held ? 0.5 : whole > 0 ? std::clamp(gone / whole, 0.0, 1.0) : 1.0;
}

/// Many messages from one node to another: dots that stream along the link. Dots at the same place
/// become one, so that thousands cost no more than a few hundred.
class Stream
{
public:
    Stream(Point from, Point to)
        : m_from(from)
        , m_to(to)
        , m_length(std::max(1.0, std::hypot(to.x - from.x, to.y - from.y)))
        , m_dots(rows * (static_cast<std::size_t>(m_length / dotStep) + 1))
    {
    }

    void add(const trace::Flight& flight, double share, const Fare& fare)
    {
        const auto row = static_cast<std::size_t>(flight.message.value) % rows;
        const auto place = static_cast<std::size_t>(share * m_length / dotStep) * rows + row;
        auto& dot = m_dots[std::min(place, m_dots.size() - 1)];
        ++m_messages;
        // The worst of several requests is visible.
        if (!dot.message || weight(fare) > weight(dot.fare)) {
            dot = {flight.message, share, fare};
        }
    }

    void draw(Wiring& wiring, NodeId from, NodeId to) const
    {
        // Both directions keep to their right, so that requests and answers do not mix.
        const Point side{-(m_to.y - m_from.y) / m_length, (m_to.x - m_from.x) / m_length};
        for (std::size_t i = 0; i < m_dots.size(); ++i) {
            const auto& [message, share, fare] = m_dots[i];
            if (!message) {
                continue;
            }
            const double away = 3.5 + 4 * static_cast<double>(i % rows);
            auto at = along(m_from, m_to, share);
            at = {at.x + side.x * away, at.y + side.y * away};
            const Subject subject{Subject::Kind::Flight, message, from, to};
            if (fare.kind == Fare::Kind::Refused) {
                wiring.drawing.add(MarkItem{Mark::Death, at, 9, Ink::Bad}, subject);
                continue;
            }
            const double usual = fare.ink == Ink::Bad ? 4.5 : fare.ink == Ink::Cursor ? 3.8 : 3.2;
            const double radius = m_messages <= mostNamedOnLink ? usual * 1.4 : usual;
            wiring.drawing.add(EllipseItem{at, radius, radius, {fare.ink}}, subject);
        }
    }

private:
    static constexpr std::size_t rows = 3;

    struct Dot
    {
        EventId message{};
        double share = 0;
        Fare fare{};
    };

    static int weight(const Fare& fare)
    {
        return fare.kind == Fare::Kind::Refused ? 3
            : fare.ink == Ink::Bad              ? 2
            : fare.ink == Ink::Cursor           ? 1
                                                : 0;
    }

    Point m_from;
    Point m_to;
    double m_length;
    std::vector<Dot> m_dots;
    std::size_t m_messages = 0;
};

/// Draws all messages under way.
class Flights
{
public:
    explicit Flights(Wiring& wiring)
        : m_wiring(wiring)
        , m_options(wiring.context.options)
        , m_light(wiring.context.light)
        , m_fares(wiring.context.about, wiring.trace, wiring.context.state.event,
                  wiring.context.options.now)
    {
    }

    void draw()
    {
        const auto& flights = m_wiring.context.state.flights;
        std::map<Pair, std::size_t> onLink;
        for (const auto& flight : flights) {
            ++onLink[linkOf(flight)];
        }
        const bool load = m_fares.isUnderLoad();
        const bool few = flights.size() <= mostNamed && m_wiring.layout.size != CardSize::Small;
        std::vector<const trace::Flight*> named;
        std::vector<const trace::Flight*> dots;
        for (const auto& flight : flights) {
            const bool busy = onLink[linkOf(flight)] > mostNamedOnLink
                || (load && !flight.held && m_fares.of(flight).has_value());
            if (isEmphasised(flight) || (few && !busy)) {
                named.push_back(&flight);
            } else if (busy && !flight.held) {
                stream(flight);
            } else {
                dots.push_back(&flight);
            }
        }
        const auto first = m_wiring.drawing.items.size();
        for (const auto& [ends, stream] : m_streams) {
            stream.draw(m_wiring, ends.first, ends.second);
        }
        if (m_light.isOn()) {
            dimFrom(m_wiring.drawing, first);
        }
        // Emphasised messages choose their place first.
        std::stable_partition(named.begin(), named.end(), [this](const trace::Flight* flight) {
            return isEmphasised(*flight);
        });
        std::vector<Sight> sights;
        for (const auto* flight : named) {
            if (const auto sight = sightOf(*flight, textOf(m_wiring, flight->payload))) {
                sights.push_back(*sight);
            }
        }
        for (const auto* flight : dots) {
            if (const auto sight = sightOf(*flight, {})) {
                sights.push_back(*sight);
            }
        }
        std::stable_partition(sights.begin(), sights.end(),
                              [](const Sight& sight) { return !sight.text.empty(); });
        // All tails are drawn before all heads, so that no tail crosses a label.
        for (const auto& sight : sights) {
            drawTail(sight);
        }
        // And all dots before all labels.
        const auto places = placesFor(sights);
        std::vector<std::pair<const Sight*, Rect>> labels;
        for (std::size_t i = 0; i < sights.size(); ++i) {
            const auto& sight = sights[i];
            if (const auto room = i < places.size() ? roomFor(sight, places[i]) : std::nullopt) {
                labels.emplace_back(&sight, *room);
            } else {
                drawDot(sight);
            }
        }
        for (const auto& [sight, room] : labels) {
            drawLabel(*sight, room);
        }
    }

private:
    /// A message under way: its cards, its position and its appearance.
    struct Sight
    {
        const trace::Flight* flight;
        Rect from;
        Rect to;
        Point at;
        Ink ink;
        std::string text; ///< empty for a dot
        double width = 10;
        double height = 10;
    };

    [[nodiscard]] Pair linkOf(const trace::Flight& flight) const
    {
        return pairOf(m_wiring.standIn(flight.from), m_wiring.standIn(flight.to));
    }

    [[nodiscard]] bool isHovered(const trace::Flight& flight) const
    {
        return m_options.hovered.kind == Subject::Kind::Flight
            && m_options.hovered.event == flight.message;
    }

    [[nodiscard]] bool isEmphasised(const trace::Flight& flight) const
    {
        return isHovered(flight) || m_light.message(flight.message);
    }

    static Ink inkOf(const trace::Flight& flight)
    {
        trace::Event event;
        event.detail = static_cast<std::uint8_t>(flight.channel);
        event.payload = flight.payload;
        return messageInk(event);
    }

    void stream(const trace::Flight& flight)
    {
        const std::pair ends(m_wiring.standIn(flight.from), m_wiring.standIn(flight.to));
        auto known = m_streams.find(ends);
        if (known == m_streams.end()) {
            const auto* a = m_wiring.layout.find(ends.first);
            const auto* b = m_wiring.layout.find(ends.second);
            const auto wire = a != nullptr && b != nullptr ? between(*a, *b, 4, 4) : std::nullopt;
            if (!wire) {
                return;
            }
            known = m_streams.emplace(ends, Stream(wire->first, wire->second)).first;
        }
        const auto fare = m_fares.of(flight).value_or(Fare{Fare::Kind::Waits, inkOf(flight)});
        known->second.add(flight, shareOf(flight, m_options.now), fare);
    }

    [[nodiscard]] std::optional<Sight> sightOf(const trace::Flight& flight, std::string text) const
    {
        const auto* a = m_wiring.layout.find(flight.from);
        const auto* b = m_wiring.layout.find(flight.to);
        if (a == nullptr || b == nullptr) {
            return std::nullopt;
        }
        Sight sight{&flight, *a, *b, {}, inkOf(flight), std::move(text)};
        if (!sight.text.empty()) {
            const auto& measure = m_wiring.context.measure;
            sight.width = measure.width(sight.text, Typeface::UiBold, 10.5) + 18;
            sight.height = 18;
        }
        const auto path = between(*a, *b, sight.width / 2, sight.height / 2);
        sight.at = path ? along(path->first, path->second, shareOf(flight, m_options.now))
                        : along(a->centre(), b->centre(), 0.5);
        return sight;
    }

    [[nodiscard]] static Subject subjectOf(const Sight& sight)
    {
        const auto& flight = *sight.flight;
        return {Subject::Kind::Flight, flight.message, flight.from, flight.to};
    }

    void drawTail(const Sight& sight)
    {
        const auto wire = between(sight.from, sight.to);
        if (!wire || sight.flight->held) {
            return;
        }
        const auto at = sight.at;
        const double length = std::hypot(at.x - wire->first.x, at.y - wire->first.y);
        const double tail = length > 1 ? std::max(0.0, 1 - 46 / length) : 0;
        const bool quiet = m_light.isOn() && !isEmphasised(*sight.flight);
        m_wiring.drawing.add(LineItem{along(wire->first, at, tail),
                                      at,
                                      {sight.ink, 3, Dash::Solid, quiet ? 0.2 : 0.45},
                                      false},
                             subjectOf(sight));
    }

    /// Positions for the labelled messages. These precede the dots in `sights`.
    [[nodiscard]] std::vector<Rect> placesFor(const std::vector<Sight>& sights) const
    {
        std::vector<MovingLabel> labels;
        for (const auto& sight : sights) {
            if (!sight.text.empty()) {
                labels.push_back({sight.at, sight.to.centre(), sight.width, sight.height});
            }
        }
        return pushedApart(labels, m_wiring.obstacles, m_options.width, m_options.height);
    }

    /// Finds a free place for a label: the wanted one if possible. Nothing if there is no room.
    std::optional<Rect> roomFor(const Sight& sight, const Rect& place)
    {
        auto room =
            std::hypot(place.centre().x - sight.at.x, place.centre().y - sight.at.y) < farthest
                && m_wiring.take(place)
            ? std::optional(place)
            : freeRect(sight);
        if (!room && isEmphasised(*sight.flight)) {
            room = Rect{sight.at.x - sight.width / 2, sight.at.y - sight.height / 2, sight.width,
                        sight.height};
        }
        return room;
    }

    void drawDot(const Sight& sight)
    {
        const bool held = sight.flight->held;
        const auto first = m_wiring.drawing.items.size();
        m_wiring.drawing.add(
            EllipseItem{
                sight.at, 5, 5, {held ? Ink::Ground : sight.ink}, true, {sight.ink, 1.6}, held},
            subjectOf(sight));
        if (m_light.isOn()) {
            dimFrom(m_wiring.drawing, first);
        }
    }

    void drawLabel(const Sight& sight, const Rect& rect)
    {
        const auto& flight = *sight.flight;
        const bool emphasised = isEmphasised(flight);
        const auto subject = subjectOf(sight);
        const double radius = sight.height / 2;
        if (emphasised) {
            const double width = m_light.message(flight.message) ? 4 : 1.6;
            m_wiring.drawing.add(RectItem{rect.grown(2.5),
                                          radius + 2.5,
                                          {},
                                          false,
                                          {Ink::Cursor, width, Dash::Solid, 0.8},
                                          true},
                                 subject);
        }
        // While other elements are highlighted, a message is drawn as a muted but readable outline.
        const bool quiet = m_light.isOn() && !emphasised;
        const bool outlined = flight.held || quiet;
        m_wiring.drawing.add(
            RectItem{rect,
                     radius,
                     {outlined ? Ink::Ground : sight.ink},
                     true,
                     {sight.ink, quiet ? 1.0 : 1.4, flight.held ? Dash::Dashed : Dash::Solid,
                      quiet ? 0.55 : 1.0},
                     outlined},
            subject);
        m_wiring.drawing.add(TextItem{{rect.x + sight.width / 2, rect.y + 12.8},
                                      sight.text,
                                      quiet             ? Ink::Muted
                                          : flight.held ? sight.ink
                                                        : Ink::Ground,
                                      10.5,
                                      Typeface::UiBold,
                                      Align::Centre},
                             subject);
    }

    /// A free place for a label: on the link, beside it, or a little further along it.
    std::optional<Rect> freeRect(const Sight& sight)
    {
        const auto& at = sight.at;
        const auto from = sight.from.centre();
        const auto to = sight.to.centre();
        const double length = std::max(1.0, std::hypot(to.x - from.x, to.y - from.y));
        const Point ahead{(to.x - from.x) / length, (to.y - from.y) / length};
        const double reach = sight.height + 2 + std::abs(ahead.x) * sight.width * 0.1;
        const double room = std::hypot(to.x - at.x, to.y - at.y) * 0.5;
        for (const double forth : {0.0, 0.35, 0.7, 1.0}) {
            for (const double aside : {0.0, 0.6, -0.6, 1.1, -1.1, 1.7, -1.7}) {
                const double along = std::min(forth * 60, room);
                const double across = aside * reach;
                const Rect rect{at.x + ahead.x * along - ahead.y * across - sight.width / 2,
                                at.y + ahead.y * along + ahead.x * across - sight.height / 2,
                                sight.width, sight.height};
                if (m_wiring.take(rect)) {
                    return rect;
                }
            }
        }
        return std::nullopt;
    }

    Wiring& m_wiring;
    const TopologyOptions& m_options;
    const Light& m_light;
    Fares m_fares;
    std::map<std::pair<NodeId, NodeId>, Stream> m_streams{};
};

/// Draws one lost message after the other.
class Losses
{
public:
    explicit Losses(Wiring& wiring)
        : m_wiring(wiring)
    {
    }

    void fall(EventId id, const trace::Event& drop)
    {
        const auto* a = m_wiring.layout.find(drop.node);
        const auto* b = m_wiring.layout.find(drop.peer);
        const auto wire = a != nullptr && b != nullptr ? between(*a, *b) : std::nullopt;
        if (!wire) {
            return;
        }
        const auto& options = m_wiring.context.options;
        const auto age = static_cast<double>((options.now - drop.at).count())
            / static_cast<double>(options.falling.count());
        const double share = std::clamp(age, 0.0, 1.0);
        const Subject subject{Subject::Kind::Message, drop.cause, drop.node, drop.peer, 0, id};
        const double opacity = 1 - share;
        const double fallen = depth * share * share;
        const bool atDoor = static_cast<trace::DropReason>(drop.detail) == trace::DropReason::Down;
        auto payload = drop.payload;
        if (!payload && drop.cause) {
            payload = (*m_wiring.trace)[drop.cause].payload;
        }
        // Overlapping texts are unreadable, so only the newest lost message on a link has a label,
        // and only if nothing is in its way until it is gone.
        const bool newest = m_fallen.insert({drop.node, drop.peer}).second;
        const auto text = newest && m_wiring.layout.size != CardSize::Small
            ? textOf(m_wiring, payload)
            : std::string();
        const double width = m_wiring.context.measure.width(text, Typeface::UiBold, 10.5) + 32;
        for (const double place : atDoor ? std::array{0.86, 0.76, 0.66, 0.56, 0.46}
                                         : std::array{0.5, 0.4, 0.6, 0.3, 0.7}) {
            const auto at = along(wire->first, wire->second, place);
            if (!text.empty()
                && m_wiring.take({at.x - width / 2, at.y - 9, width, 18 + depth * 0.6})) {
                label({at.x - width / 2, at.y - 9 + fallen, width, 18}, text, opacity, subject);
                return;
            }
        }
        const auto at = along(wire->first, wire->second, atDoor ? 0.94 : 0.5);
        cross({at.x, at.y + fallen}, 4.5, opacity, subject);
    }

private:
    static constexpr double depth = 46; ///< how far a message falls

    void label(const Rect& rect, const std::string& text, double opacity, const Subject& subject)
    {
        m_wiring.drawing.add(RectItem{rect,
                                      9,
                                      {Ink::Ground, opacity},
                                      true,
                                      {Ink::Bad, 1.3, Dash::Dashed, opacity},
                                      true},
                             subject);
        m_wiring.drawing.add(TextItem{{rect.x + 20, rect.y + 12.8},
                                      text,
                                      Ink::Bad,
                                      10.5,
                                      Typeface::UiBold,
                                      Align::Left,
                                      opacity},
                             subject);
        cross({rect.x + 11.5, rect.y + 9}, 3.5, opacity, subject);
    }

    void cross(Point at, double reach, double opacity, const Subject& subject)
    {
        for (const double turn : {1.0, -1.0}) {
            m_wiring.drawing.add(LineItem{{at.x - reach, at.y - reach * turn},
                                          {at.x + reach, at.y + reach * turn},
                                          {Ink::Bad, 1.7, Dash::Solid, opacity},
                                          false},
                                 subject);
        }
    }

    Wiring& m_wiring;
    std::set<std::pair<NodeId, NodeId>> m_fallen{}; ///< links on which a lost message was drawn
};

} // namespace

void drawFlights(Wiring& wiring)
{
    Flights(wiring).draw();
}

void drawLost(Wiring& wiring)
{
    const auto& options = wiring.context.options;
    if (wiring.trace == nullptr || options.falling <= Duration{}) {
        return;
    }
    Losses losses(wiring);
    auto id = std::min(wiring.context.state.event.value, wiring.trace->size());
    int deaths = 0;
    for (int looked = 0; id > 0 && looked < 4000 && deaths < 64; --id, ++looked) {
        const auto& event = (*wiring.trace)[EventId(id)];
        if (event.at + options.falling < options.now) {
            break;
        }
        if (event.kind == trace::Kind::Drop) {
            losses.fall(EventId(id), event);
            ++deaths;
        }
    }
}

} // namespace lightcone::picture

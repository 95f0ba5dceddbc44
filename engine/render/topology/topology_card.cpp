#include "engine/render/topology/topology_card.h"

#include "engine/core/time.h"
#include "engine/describe/text.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/absence.h"
#include "engine/trace/capabilities.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Tone;
using describe::Value;
using trace::Life;

namespace {

constexpr double cardRadius = 8;
constexpr double cardLine = 14.5;
constexpr double cardType = 11.5;
constexpr double factType = 11;
constexpr double minCardFontSize = 9.5;

/// Returns true if `fits` accepts any word in `paths`, which is a condition or a text template.
template <class Fits>
bool namesAny(std::string_view paths, const Fits& fits)
{
    while (!paths.empty()) {
        const auto end = std::min(paths.find_first_of(" .!=|{}"), paths.size());
        if (fits(paths.substr(0, end))) {
            return true;
        }
        paths.remove_prefix(std::min(end + 1, paths.size()));
    }
    return false;
}

bool hasClockFault(const trace::NodeState& node)
{
    return node.clockOffset != Duration{} || node.clockRate != 1.0;
}

/// "+100 ms", or "×1.1" for a clock that only drifts.
std::string clockFaultOf(const trace::NodeState& node)
{
    if (node.clockOffset != Duration{}) {
        const bool ahead = node.clockOffset > Duration{};
        return (ahead ? "+" : "−") + toText(ahead ? node.clockOffset : -node.clockOffset);
    }
    auto rate = std::to_string(node.clockRate).substr(0, 5);
    while (rate.contains('.') && (rate.back() == '0' || rate.back() == '.')) {
        rate.pop_back();
    }
    return "×" + rate;
}

struct StoredKeys
{
    std::string text{};
    std::vector<std::string> keys{};
};

/// Formats the node's key-value store, such as "a=90 b=110".
StoredKeys storedIn(const Value& state, const describe::NodeNames& names)
{
    constexpr std::size_t maximum = 24; // more never fit
    const auto* store = state.findFacet(Facet::Store);
    if (store == nullptr || !store->held().exists() || store->held().kind() != ShapeKind::Map) {
        return {};
    }
    const auto& pairs = elementsOf(store);
    StoredKeys stored;
    for (std::size_t i = 0; i + 1 < pairs.size() && i < 2 * maximum; i += 2) {
        const auto& key = stored.keys.emplace_back(describe::brief(pairs[i], names));
        stored.text += (i > 0 ? " " : "") + key + "=" + describe::brief(pairs[i + 1], names);
    }
    return stored;
}

/// Summarises a state that has no fields with a special meaning for pictures, such as the state
/// that an external program reports. An example is "last read 0-4, 7".
std::string fieldsSummary(const Value& state, const CardContext& context)
{
    constexpr std::size_t maximum = 6; // more never fit
    const auto& fields = state.shape()->fields;
    const auto isPlain = [](const describe::FieldShape& field) {
        return field.facet == Facet::None || field.facet == Facet::Content
            || field.facet == Facet::Key || field.facet == Facet::Epoch;
    };
    if (!std::ranges::all_of(fields, isPlain)) {
        return {};
    }
    std::string text;
    for (std::size_t i = 0; i < std::min({fields.size(), state.children().size(), maximum}); ++i) {
        const auto& value = state.children()[i].held();
        if (!value.exists() || fields[i].facet == Facet::Epoch
            || context.isHiddenByQuestion(fields[i].name)
            || !stagingOf(context.options.vocabulary).showsField(fields[i].name)) {
            continue;
        }
        auto name = context.options.vocabulary.displayName(fields[i].name);
        std::ranges::replace(name, '-', ' ');
        const auto shown = value.kind() == ShapeKind::Text && value.asText().size() < 256
            ? value.asText()
            : describe::brief(value, context.about.names());
        if (!shown.empty()) {
            text.append(text.empty() ? "" : " · ").append(name).append(" ").append(shown);
        }
    }
    return text;
}

/// Draws one member's card.
class MemberCardPainter
{
public:
    MemberCardPainter(Drawing& drawing, const CardContext& context, const trace::NodeState& node,
                      Rect rect, CardSize size)
        : m_drawing(drawing)
        , m_context(context)
        , m_vocabulary(context.options.vocabulary)
        , m_staging(stagingOf(m_vocabulary))
        , m_node(node)
        , m_scope(context.about, node)
        , m_rect(rect)
        , m_size(size)
        , m_hitTarget{HitTarget::Kind::Node, node.lastStep, node.id}
        , m_role(roleOf(context.about, node, m_vocabulary))
        , m_isCovered(context.isHiddenByQuestion(node.state, Facet::Role))
        , m_isOld(node.life != Life::Crashed
                  && std::ranges::contains(context.options.silentNodes, node.id))
        , m_down(node.life == Life::Crashed || node.life == Life::NotStarted || m_isOld)
        , m_left(rect.x + (rect.width < 90 ? 6 : 9))
        , m_right(rect.x + rect.width - (m_left - rect.x))
        , m_bottom(rect.y + rect.height - gaugeSpaceOf(context.options, size))
    {
        if (m_isCovered) {
            m_role.tone = Tone::Neutral; // the border's colour would reveal the role
        }
    }

    void draw(bool isShared)
    {
        const auto first = m_drawing.items.size();
        if (isShared) {
            stack();
        }
        drawCardHalo(m_drawing, m_context, m_node.id, m_rect, m_hitTarget);
        border();
        double base = m_rect.y + (m_size == CardSize::Small ? 16.5 : 17.5);
        const double nameEnd = line(m_context.about.nameOf(m_node.id), base, m_right, 13,
                                    m_down ? ColorRole::Muted : ColorRole::Text, Typeface::UiBold);
        if (m_size != CardSize::Small) {
            const bool hasEpoch = epoch(base, nameEnd, m_right);
            base += cardLine + 0.5;
            const double right = isShared ? m_right : timer(base);
            const double roleEnd = role(base, right);
            const bool hasEpochBelow = !hasEpoch && epoch(base, roleEnd, right);
            const bool isFree = roleEnd == m_left && !hasEpochBelow;
            if (!isShared) {
                fact(isFree ? base : base + cardLine, isFree ? right : m_right);
            }
        }
        if (m_staging.shows("faults")) {
            faults();
        }
        if (m_context.highlights.isActive() && !m_context.highlights.hasNode(m_node.id)) {
            dimFrom(m_drawing, first);
        }
        if (!isShared) {
            gauges();
        }
    }

private:
    void add(Shape shape) { m_drawing.add(std::move(shape), m_hitTarget); }

    [[nodiscard]] bool plain() const
    {
        return m_role.tone == Tone::Neutral || m_role.tone == Tone::Calm;
    }

    [[nodiscard]] bool hasState() const
    {
        return m_node.state.exists() && m_node.state.kind() == ShapeKind::Record;
    }

    [[nodiscard]] bool isSilent() const { return m_context.about.card.pictures.facts.empty(); }

    /// Returns true if the lesson hides a field that the condition or text template refers to.
    [[nodiscard]] bool hides(std::string_view paths) const
    {
        const auto& shape = *m_node.state.shape();
        return m_vocabulary.staging && namesAny(paths, [&](std::string_view word) {
                   const auto field = shape.fieldIndex(word);
                   return field
                       && (shape.fields[*field].facet == Facet::Role ? m_role.name.empty()
                                                                     : !m_staging.showsField(word));
               });
    }

    [[nodiscard]] bool hides(Facet facet) const
    {
        const auto field = m_node.state.shape()->fieldWith(facet);
        return field && hides(m_node.state.shape()->fields[*field].name);
    }

    /// Draws the lesson's gauges. They are the lesson's focus, so they are dimmed only if the node
    /// is down.
    void gauges()
    {
        const auto first = m_drawing.items.size();
        Rect row{m_left, m_bottom - 1, m_right - m_left, gaugeRowHeight};
        for (const auto& gauge : m_context.options.gauges) {
            if (gauge.node == m_node.id && !surroundsCards(gauge.kind)
                && row.y + gaugeRowHeight <= m_rect.y + m_rect.height) {
                drawGauge(m_drawing, gauge, row, m_hitTarget, m_context.measure);
                row.y += gaugeRowHeight;
            }
        }
        if (m_down) {
            dimFrom(m_drawing, first);
        }
    }

    /// Draws a text that starts at the card's left margin. Returns the x of the text's end.
    double line(std::string text, double base, double right, double size, ColorRole color,
                Typeface face = Typeface::Ui)
    {
        auto item = fitText(m_context.measure, {{m_left, base}, std::move(text), color, size, face},
                            right - m_left);
        const double width = textBounds(m_context.measure, item).width;
        if (!item.text.empty()) {
            add(std::move(item));
        }
        return m_left + width;
    }

    void stack()
    {
        for (const double away : {5.0, 2.5}) {
            add(RectItem{{m_rect.x + away, m_rect.y - away, m_rect.width, m_rect.height},
                         cardRadius,
                         {ColorRole::Panel},
                         true,
                         {ColorRole::Faint, 1, Dash::Solid, 0.6},
                         true});
        }
    }

    /// Draws the card's border. A leader's border is thick, so that it stands out without colours.
    void border()
    {
        Stroke stroke{colorOf(m_role.tone), m_role.tone == Tone::Strong ? 2.6 : 1.6};
        if (m_node.life == Life::Crashed) {
            stroke = {ColorRole::Bad, 1.4, Dash::Dashed};
        } else if (m_node.life == Life::NotStarted || m_isOld) {
            stroke = {ColorRole::Faint, 1, Dash::Dashed, 0.6};
        } else if (m_node.life == Life::Paused) {
            stroke = {ColorRole::Muted, 1.6, Dash::Dotted};
        } else if (plain()) {
            stroke = {ColorRole::Faint, 1.1, Dash::Solid, 0.7};
        }
        add(RectItem{m_rect,
                     cardRadius,
                     {m_down ? ColorRole::Panel : ColorRole::Raised},
                     true,
                     stroke,
                     true});
        if (m_node.life == Life::Crashed || (m_node.life == Life::Paused && !m_isOld)) {
            add(IconItem{m_down ? IconKind::Crash : IconKind::Pause,
                         {m_rect.x, m_rect.y},
                         14,
                         m_down ? ColorRole::Bad : ColorRole::Strong});
        }
    }

    /// Returns a text such as "term 3". It is empty if the node has no epoch, or the epoch is
    /// hidden.
    [[nodiscard]] TextItem epochText() const
    {
        const auto field =
            hasState() ? m_node.state.shape()->fieldWith(Facet::Epoch) : std::nullopt;
        const auto number = field ? numberIn(m_node.state.findFacet(Facet::Epoch)) : std::nullopt;
        if (!number) {
            return {};
        }
        const auto& path = m_node.state.shape()->fields[*field].name;
        if (!m_staging.showsField(path)) {
            return {};
        }
        const auto* card = m_scope.firstMatching(m_context.about.card.pictures.fields, path);
        const bool covered = m_context.isHiddenByQuestion(path);
        const bool named = card != nullptr && !card->words.empty();
        if (card != nullptr && !named && !covered) {
            return {};
        }
        return {{},
                (named && !m_staging.fieldNames.contains(path) ? m_vocabulary.translate(card->words)
                                                               : m_vocabulary.displayName(path))
                    + " " + (covered ? "?" : std::to_string(*number)),
                covered || m_down ? ColorRole::Faint : ColorRole::Muted,
                10.5,
                Typeface::Ui,
                Align::Right};
    }

    /// Draws the epoch right-aligned between `left` and `right`. Returns false if it does not fit.
    bool epoch(double base, double left, double right)
    {
        auto item = epochText();
        if (item.text.empty()) {
            return true;
        }
        item.at = {right, base};
        for (const double size : {item.size, minCardFontSize}) {
            item.size = size;
            if (textBounds(m_context.measure, item).width <= right - left - 5) {
                add(std::move(item));
                return true;
            }
        }
        return false;
    }

    /// Draws the node's role, or the reason why it is not running. Returns the x of the text's end.
    double role(double base, double right)
    {
        switch (m_isOld ? Life::Up : m_node.life) {
        case Life::Crashed:
            return line(downNodeLabels(m_context.about, m_context.trace, m_node.id,
                                       m_context.state.event, m_vocabulary)
                            .state,
                        base, right, cardType, ColorRole::Bad);
        case Life::Paused:
            return line(m_vocabulary.isPaused, base, right, cardType, ColorRole::Strong);
        case Life::NotStarted:
            return line(unstartedLabel(m_context.about, m_context.trace, m_node.id,
                                       m_context.state.event, m_vocabulary),
                        base, right, cardType, ColorRole::Faint);
        case Life::Up:
            break;
        }
        if (m_isOld) {
            const bool isLog = trace::capabilitiesOf(m_context.about).readsLines;
            return line(m_vocabulary.translate(isLog ? "log ends here" : "no response"), base,
                        right, cardType, ColorRole::Muted);
        }
        if (m_isCovered && !m_role.name.empty()) {
            // The width is fixed, so that it does not reveal the role.
            const double width = std::min(44.0, m_right - m_left - 16);
            drawHiddenValue(m_drawing, {m_left, base - 10.5, width, 13.5}, cardType, m_hitTarget);
            return m_left + width;
        }
        if (m_role.name == m_context.about.nameOf(m_node.id)) {
            return m_left;
        }
        return line(m_role.name, base, right, cardType,
                    plain() ? ColorRole::Muted : colorOf(m_role.tone),
                    m_role.tone == Tone::Strong ? Typeface::UiBold : Typeface::Ui);
    }

    /// Returns true if the timer is worth showing. A protocol card that defines facts must list
    /// such timers. Without facts, every timer is shown unless the card hides it.
    [[nodiscard]] bool tells(const trace::ArmedTimer& timer) const
    {
        const auto* card =
            m_scope.firstMatching(m_context.about.card.pictures.fields, "timer." + timer.name);
        return card != nullptr ? !card->words.empty() : isSilent();
    }

    /// Draws a countdown for the next timer that is worth showing. Returns the right edge of the
    /// space that remains on that line.
    double timer(double base)
    {
        const trace::ArmedTimer* next = nullptr;
        for (const auto& each : m_node.timers) {
            next = (next == nullptr || each.due < next->due) && tells(each) ? &each : next;
        }
        if (next == nullptr || m_down || m_isCovered || m_rect.width < 90
            || !m_staging.shows("timers")) {
            return m_right;
        }
        const double whole = static_cast<double>((next->due - next->armed).count());
        const double gone = static_cast<double>((m_context.options.now - next->armed).count());
        const double left = whole > 0 ? std::clamp(1 - gone / whole, 0.0, 1.0) : 0;
        const Point centre{m_right - 5, base - 4};
        add(ArcItem{centre, 5, 0, 360, {ColorRole::Faint, 2.2, Dash::Solid, 0.25}});
        add(ArcItem{centre, 5, 0, 360 * left, {ColorRole::Cursor, 2.2}});
        m_drawing.assignKeys(m_drawing.items.size() - 1,
                             "timer of " + std::to_string(m_node.id.value));
        return m_right - 14;
    }

    /// Summarises the node by its state's facets, for a protocol card that defines no facts. The
    /// summary is the vote count during an election, and otherwise the node's badges and data.
    [[nodiscard]] std::string factByFacets() const
    {
        const auto& state = m_node.state;
        const auto votes = elementsOf(state.findFacet(Facet::Votes)).size();
        const auto needed = numberIn(state.findFacet(Facet::Quorum)).value_or(0);
        if (votes > 0 && votes < needed && !m_isCovered
            && !m_context.isHiddenByQuestion(state, Facet::Votes)
            && !m_context.isHiddenByQuestion(state, Facet::Quorum) && !hides(Facet::Votes)) {
            return m_vocabulary.translate(fillPlaceholders(
                "{} of {} votes",
                {withThousandsSeparators(votes), withThousandsSeparators(needed)}));
        }
        const auto names = m_context.about.names();
        const auto badges =
            stateSummary(state, names, m_vocabulary, m_context.options.coveredFields);
        const auto [data, keys] = hides(Facet::Store)           ? StoredKeys{}
            : m_context.isHiddenByQuestion(state, Facet::Store) ? StoredKeys{"?"}
                                                                : storedIn(state, names);
        if (badges.empty() && data.empty()) {
            return fieldsSummary(state, m_context);
        }
        // A badge that only names a key adds nothing to the key's value.
        if (badges.empty() || std::ranges::contains(keys, badges)) {
            return data;
        }
        return data.empty() ? badges : badges + " · " + data;
    }

    /// Draws the text of factByFacets(), wrapped into the card's remaining lines.
    void wrappedFact(double base, double right)
    {
        const auto lines =
            wrapText(m_context.measure, factByFacets(), Typeface::Ui, factType, right - m_left);
        for (std::size_t i = 0; i < lines.size(); ++i, base += cardLine) {
            const bool last = base + cardLine > m_bottom - 5;
            auto text = lines[i];
            for (auto rest = i + 1; last && rest < std::min(lines.size(), i + 3); ++rest) {
                text += " " + lines[rest];
            }
            line(std::move(text), base, right, factType, ColorRole::Text);
            if (last) {
                break;
            }
        }
    }

    /// Returns the votes that the node's oldest open round still needs. The result is empty in a
    /// lesson, which chooses its own facts.
    [[nodiscard]] RoundShortfall shortfall() const
    {
        if (m_context.trace == nullptr || m_down || m_staging != Staging{}
            || !m_context.options.coveredFields.empty()) {
            return {};
        }
        const auto now = m_context.state.event;
        for (const auto& round :
             analysis::rounds::markedRoundsBetween(*m_context.trace, now, now)) {
            if (round.node == m_node.id && !round.end) {
                return shortfallOf(m_context.about, round, now, m_vocabulary);
            }
        }
        return {};
    }

    void fact(double base, double right)
    {
        if (!hasState() || base > m_bottom - 5 || !m_staging.shows("facts")) {
            return;
        }
        if (m_isOld) {
            if (!plain()) {
                line(m_vocabulary.translate(fillPlaceholders("was {}", {m_role.name})), base, right,
                     factType, ColorRole::Muted);
            }
            return;
        }
        if (isSilent()) {
            return wrappedFact(base, right);
        }
        // The missing votes of an open round replace the node's other facts, except for alarming
        // facts.
        const auto missing = shortfall();
        for (const auto& card : m_context.about.card.pictures.facts) {
            if (m_down || m_context.isHiddenByQuestion(card.when)
                || m_context.isHiddenByQuestion(card.words) || hides(card.when) || hides(card.words)
                || !m_scope.holds(card.when)) {
                continue;
            }
            if ((missing.namesPeers || (m_role.tone == Tone::Busy && !missing.text.empty()))
                && card.voice != node::Voice::Refusal) {
                break;
            }
            auto text = m_scope.fillTemplate(card.words, m_vocabulary);
            const auto alarm =
                m_role.tone == Tone::Busy ? warningColor(m_vocabulary) : ColorRole::Bad;
            const auto color = card.voice == node::Voice::Refusal ? alarm
                : card.voice == node::Voice::Consent              ? ColorRole::Good
                                                                  : ColorRole::Text;
            const auto named = colorNamedBy(text).value_or(color);
            line(std::move(text), base, right, factType, named);
            return;
        }
        if (!missing.text.empty()) {
            line(missing.text, base, right, factType, ColorRole::Text);
        }
    }

    /// Draws badges for disk and clock faults on the bottom border. A badge shows only its icon if
    /// its text does not fit.
    void faults()
    {
        constexpr double bare = 17;
        double x = m_rect.x + 4;
        const auto pill = [&](IconKind kind, const std::string& text, double kept) {
            const double wide = m_context.measure.width(text, Typeface::Ui, minCardFontSize) + 23;
            const bool fits = x + wide + kept <= m_rect.x + m_rect.width;
            const Rect rect{x, m_rect.y + m_rect.height - 3, fits ? wide : bare, 15};
            add(RectItem{rect, 7.5, {ColorRole::Panel}, true, {ColorRole::Bad, 1}, true});
            add(IconItem{kind, {x + 8.5, rect.y + 7.5}, 11, ColorRole::Bad});
            if (fits) {
                add(TextItem{{x + 17, rect.y + 11}, text, ColorRole::Bad, minCardFontSize});
            }
            x += rect.width + 3;
        };
        if (!m_node.disk.empty()) {
            pill(IconKind::Disk, m_vocabulary.translate(m_node.disk),
                 hasClockFault(m_node) ? bare + 3 : 0);
        }
        if (hasClockFault(m_node)) {
            pill(IconKind::Clock, clockFaultOf(m_node), 0);
        }
    }

    Drawing& m_drawing;
    const CardContext& m_context;
    const Vocabulary& m_vocabulary;
    const Staging& m_staging;
    const trace::NodeState& m_node;
    ValueFormatter m_scope;
    Rect m_rect;
    CardSize m_size;
    HitTarget m_hitTarget;
    RoleLabel m_role;
    bool m_isCovered; ///< whether the role is hidden
    bool m_isOld; ///< true if the node has stopped reporting
    bool m_down;
    double m_left; ///< the left and right edges of the texts
    double m_right;
    double m_bottom; ///< the bottom of the texts; gauges are drawn below it
};

} // namespace

bool CardContext::isHiddenByQuestion(std::string_view paths) const
{
    return !options.coveredFields.empty() && namesAny(paths, [this](std::string_view word) {
        return std::ranges::find(options.coveredFields, word) != options.coveredFields.end();
    });
}

bool CardContext::isHiddenByQuestion(const Value& value, Facet facet) const
{
    const auto field = value.exists() ? value.shape()->fieldWith(facet) : std::nullopt;
    return field && isHiddenByQuestion(value.shape()->fields[*field].name);
}

void drawHiddenValue(Drawing& drawing, const Rect& rect, double size, const HitTarget& target)
{
    drawing.add(RectItem{rect, 3, {ColorRole::Line, 0.7}}, target);
    drawing.add(TextItem{{rect.x + rect.width / 2, rect.y + rect.height / 2 + size * 0.36},
                         "?",
                         ColorRole::Muted,
                         size,
                         Typeface::UiBold,
                         Align::Centre},
                target);
}

void drawCardHalo(Drawing& drawing, const CardContext& context, NodeId node, const Rect& rect,
                  const HitTarget& target)
{
    const bool highlighted = context.highlights.hasNode(node);
    if (highlighted || context.options.selected == node) {
        const Stroke halo{highlighted ? ColorRole::Cursor : ColorRole::Calm,
                          highlighted ? 2.5 : 1.6};
        drawing.add(RectItem{rect.grown(3), cardRadius + 3, {}, false, halo, true}, target);
    }
}

double faultIconOverhang(const trace::NodeState& node)
{
    return !node.disk.empty() || hasClockFault(node) ? 15 : 0;
}

void drawCard(Drawing& drawing, const CardContext& context, const trace::NodeState& node,
              const Rect& rect, CardSize size, bool isShared)
{
    MemberCardPainter(drawing, context, node, rect, size).draw(isShared);
}

} // namespace lightcone::render

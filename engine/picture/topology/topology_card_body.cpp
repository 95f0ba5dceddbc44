#include "engine/describe/text.h"
#include "engine/picture/topology/topology_card.h"
#include "engine/picture/topology/topology_load.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::picture {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;
using trace::Life;

namespace {

constexpr double fewestPlaces = 16; ///< in the frame of a queue, unless its bound is lower

/// Draws a node's data and activity below its title: its log, its steps, its queue, or words.
class CardBody
{
public:
    CardBody(Drawing& drawing, const CardContext& context, const trace::NodeState& node, Rect rect,
             CardSize size, double right)
        : m_drawing(drawing)
        , m_context(context)
        , m_node(node)
        , m_rect(rect)
        , m_size(size)
        , m_right(right)
        , m_subject{Subject::Kind::Node, node.lastStep, node.id}
        , m_down(node.life == Life::Crashed || node.life == Life::NotStarted)
    {
    }

    void draw()
    {
        if (!m_node.state.exists()) {
            return;
        }
        if (cover()) {
            return;
        }
        const auto* log = m_node.state.findFacet(Facet::Log);
        const bool noLog = log == nullptr
            || (log->held().children().empty()
                && numberOf(m_node.state, Facet::LogStart).value_or(1) <= 1);
        if (!noLog) {
            logStrip(log->held());
        } else if (const auto* progress = m_node.state.findFacet(Facet::Progress);
                   progress != nullptr && !progress->held().children().empty()) {
            steps(progress->held());
        } else if (const auto queue = log == nullptr
                       ? queueOf(m_context.about, m_node, m_context.options.now)
                       : std::nullopt) {
            gauge(*queue);
        } else {
            words(m_rect.y + (large() ? 48 : 36));
        }
    }

private:
    void add(Shape shape) { m_drawing.add(std::move(shape), m_subject); }

    [[nodiscard]] bool large() const { return m_size == CardSize::Large; }
    [[nodiscard]] bool low() const { return isLow(m_rect); }
    [[nodiscard]] double left() const { return m_rect.x + (large() ? 12 : 9); }
    /// The upper edge of the strip below the title.
    [[nodiscard]] double top() const { return m_rect.y + (!large() ? 27 : low() ? 29 : 35); }
    [[nodiscard]] double stripHeight() const { return large() ? 18 : 9; }

    /// Draws a "?" in place of the log, the steps, the queue or the data while a question about
    /// them is open, even if they are empty. Returns whether it drew one.
    bool cover()
    {
        for (const auto facet : {Facet::Log, Facet::Progress, Facet::Level, Facet::Store}) {
            if (m_node.state.findFacet(facet) == nullptr) {
                continue;
            }
            if (m_context.covers(m_node.state, facet)) {
                const Rect rect{left(), top(), m_right - left(), large() ? 18.0 : 15.0};
                drawCover(m_drawing, rect, large() ? 11.5 : 10.5, m_subject);
                return true;
            }
        }
        return false;
    }

    struct Cell
    {
        std::string text;
        bool lit = false;
        std::uint64_t epoch = 0;
        std::uint64_t index = 0;
        double width = 0;
    };

    [[nodiscard]] Cell cellOf(const Value& entry, std::uint64_t index) const
    {
        Cell cell;
        cell.index = index;
        cell.epoch = entryEpoch(entry);
        const bool light = m_context.light.isOn();
        const auto plain =
            large() || light ? entryText(entry, m_context.about.names()) : std::string();
        cell.lit = light && m_context.light.entry(plain, cell.epoch);
        if (large()) {
            const auto text = spoken(plain);
            cell.text = fitted(m_context.measure, text, Typeface::Data, 9.5, 64);
            const double width = m_context.measure.width(cell.text, Typeface::Data, 9.5) + 10;
            cell.width = std::max(26.0, width);
        } else {
            cell.width = 9;
        }
        return cell;
    }

    /// The last entries that fit, and the committed index.
    void logStrip(const Value& log)
    {
        const auto& entries = log.children();
        if (log.kind() != ShapeKind::List) {
            return;
        }
        const bool large = this->large();
        const double gap = large ? 3 : 2;
        const double left = this->left();
        const double top = this->top();
        const double height = stripHeight();
        const auto start = numberOf(m_node.state, Facet::LogStart).value_or(1);
        const double moreRoom = large ? 26 : 18;
        std::vector<Cell> cells;
        double used = 0;
        for (auto i = entries.size(); i > 0; --i) {
            auto cell = cellOf(entries[i - 1], start + i - 1);
            const double keep = i > 1 || start > 1 ? moreRoom : 0;
            if (left + used + cell.width > m_right - keep) {
                break;
            }
            used += cell.width + gap;
            cells.insert(cells.begin(), std::move(cell));
        }
        double x = left;
        const auto hidden = start - 1 + entries.size() - cells.size();
        if (hidden > 0) {
            const auto text = fill(m_context.options.words.more, {grouped(hidden)});
            const double size = large ? 9.5 : 8.5;
            add(TextItem{
                {x, top + height / 2 + size * 0.36}, text, Ink::Faint, size, Typeface::Data});
            x += m_context.measure.width(text, Typeface::Data, size) + 4;
        }
        const auto committed = m_context.covers(m_node.state, Facet::Committed)
            ? std::nullopt
            : numberOf(m_node.state, Facet::Committed);
        const double first = x;
        double agreed = x;
        for (const auto& cell : cells) {
            const Rect rect{x, top, cell.width, height};
            const double radius = large ? 3 : 2;
            if (cell.lit) {
                // Text is readable on this mixture in both themes.
                add(RectItem{rect, radius, {Ink::Cursor, 0.4}, true, {Ink::Cursor, 1.6}, true});
            } else {
                add(RectItem{rect, radius, {m_down ? Ink::Raised : epochInk(cell.epoch)}});
            }
            if (large) {
                add(TextItem{{x + cell.width / 2, top + 12.6},
                             cell.text,
                             m_down && !cell.lit ? Ink::Faint : Ink::Text,
                             9.5,
                             Typeface::Data,
                             Align::Centre});
            }
            if (committed && cell.index <= *committed) {
                agreed = x + cell.width;
            }
            x += cell.width + gap;
        }
        const double y = top + height + (!large || low() ? 4 : 8);
        if (committed && agreed > first) {
            add(LineItem{{left, y},
                         {agreed, y},
                         {m_down ? Ink::Faint : Ink::Good, large ? 2.5 : 2.0},
                         false});
        }
    }

    struct Stage
    {
        std::string name;
        describe::Tone tone = describe::Tone::Neutral;
    };

    /// A step's state is the enumerator that has tones. Its name is a text or another enumerator.
    [[nodiscard]] Stage stageOf(const Value& step) const
    {
        Stage stage;
        const auto& held = step.held();
        const auto& parts = held.kind() == ShapeKind::Record ? held.children() : Value::List{held};
        for (const auto& part : parts) {
            if (!part.exists()) {
                continue;
            }
            if (part.kind() == ShapeKind::Enum
                && part.asUInt() < part.shape()->enumerators.size()) {
                const auto& all = part.shape()->enumerators;
                const auto& one = all[part.asUInt()];
                const bool felt =
                    std::ranges::any_of(all, [](const describe::EnumeratorShape& each) {
                        return each.tone != describe::Tone::Neutral;
                    });
                if (felt) {
                    stage.tone = one.tone;
                } else if (stage.name.empty()) {
                    stage.name = m_context.options.words.named(one.name);
                }
            } else if (part.kind() == ShapeKind::Text && stage.name.empty()) {
                stage.name = part.asText();
            }
        }
        return stage;
    }

    /// Named steps as a strip that is readable without colours: future steps are faint, current
    /// ones half full, completed ones full, and undone ones empty frames. Badges and the nodes that
    /// it waits for are shown below.
    void steps(const Value& list)
    {
        const auto count = list.children().size();
        const bool large = m_size == CardSize::Large;
        const double left = m_rect.x + (large ? 12 : 9);
        if (count == 0 || list.kind() != ShapeKind::List) {
            words(m_rect.y + (large ? 48 : 36));
            return;
        }
        const double gap = large ? 3 : 2;
        const double room = m_right - left;
        const double least = large ? 12 : 7;
        const auto fit = static_cast<std::size_t>((room + gap) / (least + gap));
        const auto shown = std::min(count, std::max<std::size_t>(1, fit));
        const auto number = static_cast<double>(shown);
        const double width = std::min(46.0, (room - gap * (number - 1)) / number);
        const double top = this->top() + (large ? -1 : 1);
        for (std::size_t i = 0; i < shown; ++i) {
            const double x = left + static_cast<double>(i) * (width + gap);
            stage(stageOf(list.children()[count - shown + i]),
                  {x, top, width, large ? 18.0 : 15.0});
        }
        if (large && !low()) {
            words(m_rect.y + 66);
        }
    }

    void stage(const Stage& stage, const Rect& rect)
    {
        using describe::Tone;
        const double radius = m_size == CardSize::Large ? 3 : 2;
        const bool ahead = stage.tone == Tone::Neutral;
        const bool undone = stage.tone == Tone::Calm;
        const bool underWay = stage.tone == Tone::Busy || stage.tone == Tone::Strong;
        const auto ink = m_down || ahead ? Ink::Faint : inkOf(stage.tone);
        if (!ahead && !undone) {
            auto filled = rect;
            filled.width = underWay ? rect.width / 2 : rect.width;
            add(RectItem{filled, radius, {ink, m_down ? 0.3 : 0.45}});
        }
        add(RectItem{rect,
                     radius,
                     {},
                     false,
                     {ink, ahead ? 0.8 : 1.2, undone ? Dash::Dashed : Dash::Solid},
                     true});
        if (rect.width >= 20) {
            const double size = m_size == CardSize::Large ? 9.5 : 9;
            const auto text =
                fitted(m_context.measure, stage.name, Typeface::Data, size, rect.width - 4);
            add(TextItem{{rect.x + rect.width / 2, rect.y + rect.height / 2 + size * 0.37},
                         text,
                         m_down || ahead ? Ink::Faint : Ink::Text,
                         size,
                         Typeface::Data,
                         Align::Centre});
        }
    }

    /// Draws a queue as one block for each request. The oldest request comes first and has the
    /// warmest colour. The blocks fill a frame, which is full at the queue's bound. Below half the
    /// bound, the frame has fewer slots, so that the blocks stay large enough to count.
    void gauge(const Queue& queue)
    {
        const double size = large() ? 11.5 : 10.5;
        const auto number = grouped(queue.length);
        const double height = large() ? 16 : 11;
        const double top = this->top();
        const double most = queue.bound ? static_cast<double>(*queue.bound) : 0;
        const double room = m_right - left() - 8
            - std::max(22.0, m_context.measure.width(number, Typeface::Data, size));
        const auto length = static_cast<double>(queue.length);
        const double places = std::min(most, std::max(fewestPlaces, 2 * length));
        const double pitch = std::clamp(room / std::max({places, length, 1.0}), 2.0, 9.0);
        const auto shown =
            std::min(queue.length, static_cast<std::uint64_t>(std::max(0.0, room / pitch)));
        const bool full = queue.bound && queue.length > *queue.bound;
        double end = left() + pitch * static_cast<double>(shown);
        if (queue.bound) {
            const Rect frame{left() - 2, top - 2,
                             std::min(room, pitch * std::max(places, length)) + 3, height + 4};
            add(RectItem{frame,
                         3,
                         {Ink::Line, 0.45},
                         true,
                         {full ? Ink::Bad : Ink::Faint, full ? 1.6 : 0.8},
                         true});
            end = std::max(end, frame.x + frame.width);
        }
        const double share = most > 0 ? length / most : 0;
        const auto usual = share >= 0.9 ? Ink::Bad : share >= 0.5 ? Ink::Cursor : Ink::Calm;
        const auto patience = patienceOf(m_context.about);
        const double gap = pitch >= 6 ? 2 : pitch >= 3 ? 1 : 0.5;
        for (std::uint64_t i = 0; i < shown; ++i) {
            const auto ink = i < queue.waits.size() ? waitInk(queue.waits[i], patience) : usual;
            add(RectItem{{left() + pitch * static_cast<double>(i), top, pitch - gap, height},
                         pitch >= 6 ? 2.0 : 0.0,
                         {m_down ? Ink::Faint : ink}});
        }
        if (queue.length > 0) {
            add(TextItem{{end + 6, top + height / 2 + size * 0.36},
                         number,
                         full ? Ink::Bad : Ink::Muted,
                         size,
                         Typeface::Data});
        }
        if (large() && !low()) {
            words(m_rect.y + 66);
        }
    }

    /// The node's data: "a=90  b=110".
    [[nodiscard]] std::string stored() const
    {
        const auto* store = m_node.state.findFacet(Facet::Store);
        if (store == nullptr || store->held().kind() != ShapeKind::Map) {
            return {};
        }
        const auto names = m_context.about.names();
        const auto& pairs = store->held().children();
        const std::size_t most = 24; // more never fit
        std::string text;
        for (std::size_t i = 0; i + 1 < pairs.size() && i < 2 * most; i += 2) {
            text += (i > 0 ? "  " : "") + describe::brief(pairs[i], names) + "="
                + describe::brief(pairs[i + 1], names);
        }
        return text;
    }

    /// Urgent information, otherwise the node's data; on two lines if necessary.
    void words(double base)
    {
        auto text = stateInWords(m_node.state, m_context.about.names(), m_context.options.words,
                                 m_context.options.covered);
        // A badge that only names a key must not hide the key's value.
        if (auto data = stored(); text.empty() || data.find(text + "=") != std::string::npos) {
            text = std::move(data);
        }
        const double room = m_right - m_rect.x - (m_size == CardSize::Large ? 12 : 9);
        const bool wide = m_context.measure.width(text, Typeface::Data, 10.5) > room;
        const auto cut = text.find(between);
        if (wide && cut != std::string::npos && base + 22 <= m_rect.y + m_rect.height) {
            line(text.substr(0, cut), base);
            line(text.substr(cut + between.size()), base + 15);
        } else {
            line(text, base);
        }
    }

    void line(const std::string& text, double base)
    {
        const double left = m_rect.x + (m_size == CardSize::Large ? 12 : 9);
        const auto shown = fitted(m_context.measure, text, Typeface::Data, 10.5, m_right - left);
        if (!shown.empty()) {
            add(TextItem{{left, base}, shown, Ink::Muted, 10.5, Typeface::Data});
        }
    }

    static constexpr std::string_view between = " · ";

    Drawing& m_drawing;
    const CardContext& m_context;
    const trace::NodeState& m_node;
    Rect m_rect;
    CardSize m_size;
    double m_right; ///< the right edge of the body, left of the timer
    Subject m_subject;
    bool m_down = false;
};

} // namespace

void drawCardBody(Drawing& drawing, const CardContext& context, const trace::NodeState& node,
                  const Rect& rect, CardSize size, double right)
{
    CardBody(drawing, context, node, rect, size, right).draw();
}

} // namespace lightcone::picture

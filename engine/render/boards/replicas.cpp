#include "engine/analysis/rounds/round.h"
#include "engine/describe/generated_keys.h"
#include "engine/render/boards/replica_contents.h"
#include "engine/render/boards/replica_status.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <ranges>

// The board of replicas: a row for each copy of the data, and a column for each key. A lesson gets
// a box for each copy instead.
namespace lightcone::render {

using trace::Life;

namespace {

constexpr double minReplicaPitch = 56;
constexpr double readableReplicaPitch = 78;
constexpr double minKeyPitch = 42;
constexpr double replicaHead = 42;
constexpr double replicaFoot = 34;
constexpr double replicaRemark = 13;
constexpr std::size_t maxSiblingsShown = 3;

/// One key of the board, and each visible replica's values for that key.
struct ReplicaKey
{
    std::string key;
    std::vector<std::vector<ReplicaValue>> values{};
    std::size_t lines = 1;

    /// Returns true if any value is not current. Only then does the table show the versions.
    [[nodiscard]] bool differs() const
    {
        return std::ranges::any_of(values | std::views::join, [](const ReplicaValue& value) {
            return value.state != ReplicaValue::State::Current;
        });
    }
};

class ReplicasBoard
{
public:
    explicit ReplicasBoard(BoardContext& context)
        : m_context(context)
        , m_copies(context)
        , m_isStar(context.path("flow") == "star")
        , m_top(context.body.y + (m_isStar ? 20 : 6))
        , m_bottom(context.body.y + context.body.height - 2)
    {
    }

    void draw()
    {
        if (m_context.isInLesson()) {
            drawBoxes();
        } else {
            drawTable();
        }
        if (!m_context.isQuestionOpen()) {
            conclude();
        }
        drawLegend();
    }

private:
    /// Draws a box for each replica, with the arrows along which the data flows.
    void drawBoxes()
    {
        chooseReplicas();
        chooseKeys();
        m_statusWidth = m_pitch;
        for (std::size_t column = 0; column < m_count; ++column) {
            drawBox(column);
            drawStatus(column);
        }
        drawFlow();
        double y = m_top + replicaHead;
        for (const auto& key : m_keys) {
            drawKeyRow(key, y);
            y += m_line * static_cast<double>(key.lines);
        }
    }

    /// Draws a row for each replica, in the order of the members, and a column for each key.
    void drawTable()
    {
        const auto& body = m_context.body;
        std::vector<const trace::NodeState*> nodes;
        for (const auto& member : m_context.about.members) {
            for (const auto& log : m_copies.replicas) {
                if (log.node->id == member.id) {
                    nodes.push_back(log.node);
                }
            }
        }
        m_rows = m_context.drawNodeRows(std::move(nodes), body.y + 18, body.y + body.height);
        m_count = m_rows.nodes.size();
        std::ranges::stable_sort(m_copies.replicas, {}, [this](const LogRow& log) {
            return std::ranges::find(m_rows.nodes, log.node);
        });
        const bool hasStatus = hasLag() || !m_context.path("time").empty();
        m_statusWidth = !hasStatus ? 0 : body.width >= 400 ? wideStatusWidth : 76;
        const double width = m_rows.right - m_rows.left - m_statusWidth;
        auto columns = static_cast<std::size_t>(std::max(1.0, width / minKeyPitch));
        // Few keys and long values get wider columns, which also have room for the word "stale".
        columns = std::min(columns, std::max<std::size_t>(readKeys(columns), 3));
        while (columns > 1 && widestText() + 12 > width / static_cast<double>(columns)) {
            --columns;
        }
        readKeys(columns);
        m_pitch = std::floor(width / static_cast<double>(columns));
        std::size_t used = 0;
        for (const auto& key : m_keys) {
            drawKeyColumn(key, m_rows.left + m_pitch * static_cast<double>(used));
            used += key.lines;
        }
        for (std::size_t row = 0; row < m_count; ++row) {
            for (auto column = used; column < columns; ++column) {
                m_context.drawCell(cellAt(row, m_rows.left + m_pitch * static_cast<double>(column)),
                                   {}, {}, {});
            }
            drawStatus(row);
        }
    }

    /// Returns the width of the widest key or value, in the smallest readable font.
    [[nodiscard]] double widestText() const
    {
        double widest = 0;
        const auto add = [&](const std::string& text) {
            widest = std::max(
                widest, m_context.measure.width(describe::withShortKeys(text), Typeface::Data, 10));
        };
        for (const auto& key : m_keys) {
            add(key.key);
            const bool differs = key.differs();
            for (const auto& value : key.values | std::views::join) {
                add(value.text);
                if (differs) {
                    widest = std::max(
                        widest, m_context.measure.width(value.remark, Typeface::Ui, 9.5) - 10);
                }
            }
        }
        return std::min(widest, 100.0);
    }

    /// Returns true if there is room for a version below each cell.
    [[nodiscard]] bool showsRemarks() const { return m_rows.nodes.empty() || m_rows.pitch >= 30; }

    [[nodiscard]] Rect cellAt(std::size_t row, double x) const
    {
        const double height =
            std::min(m_rows.height, m_rows.pitch - (showsRemarks() ? remarkSpace() + 1 : 0));
        return {x, m_rows.y(row) + std::floor((m_rows.height - height) / 2), m_pitch - 5, height};
    }

    void drawKeyColumn(ReplicaKey key, double x)
    {
        if (!key.differs()) {
            for (auto& value : key.values | std::views::join) {
                value.remark.clear();
            }
        }
        const double width = m_pitch * static_cast<double>(key.lines) - 5;
        m_context.drawText({{x + width / 2, m_rows.top - 7},
                            key.key,
                            ColorRole::Muted,
                            11,
                            Typeface::Data,
                            Align::Centre},
                           width);
        for (std::size_t row = 0; row < m_count; ++row) {
            drawValues(key, row, cellAt(row, x), {m_pitch, 0});
        }
    }

    [[nodiscard]] bool hasLag() const
    {
        return m_copies.newest() != nullptr || !m_context.path("lagBytes").empty();
    }

    [[nodiscard]] double remarkSpace() const { return m_copies.hasVersions() ? replicaRemark : 0; }

    /// Selects the replicas that fit, and moves them to the front of the list.
    void chooseReplicas()
    {
        // Five replicas are common, so up to five may get boxes that are too narrow for some words.
        // Larger clusters show only as many boxes as stay readable.
        const double width = m_context.body.width - 24;
        const auto maximum = static_cast<std::size_t>(
            std::max(std::min(5.0, width / minReplicaPitch), width / readableReplicaPitch));
        std::vector<const trace::NodeState*> nodes;
        nodes.reserve(m_copies.replicas.size());
        for (const auto& log : m_copies.replicas) {
            nodes.push_back(log.node);
        }
        nodes = m_context.visibleNodes(std::move(nodes));
        const auto all = nodes.size();
        nodes = m_context.selectNodesToFit(std::move(nodes), maximum, maximum);
        m_count = nodes.size();
        m_foldedNodes = all - m_count;
        std::stable_partition(
            m_copies.replicas.begin(), m_copies.replicas.end(),
            [&](const LogRow& log) { return std::ranges::contains(nodes, log.node); });
    }

    /// Reads the most relevant keys, as many as have `room` values together. Returns the number of
    /// values.
    std::size_t readKeys(std::size_t room)
    {
        const auto keys = m_copies.keys();
        std::size_t lines = 0;
        m_keys.clear();
        for (const auto& key : keys) {
            ReplicaKey row{key};
            for (std::size_t column = 0; column < m_count; ++column) {
                row.values.push_back(m_copies.valuesOf(m_copies.replicas[column], key));
                row.lines = std::max(row.lines, row.values.back().size());
            }
            row.lines = std::min({row.lines, maxSiblingsShown, room});
            if (lines + row.lines > room) {
                break;
            }
            lines += row.lines;
            m_keys.push_back(std::move(row));
        }
        m_folded = std::max(keys.size(), m_copies.maxKeyCount()) - m_keys.size();
        m_first = m_keys.empty() ? std::string() : m_keys.front().key;
        std::ranges::sort(m_keys, {}, &ReplicaKey::key);
        return lines;
    }

    void chooseKeys()
    {
        const auto& body = m_context.body;
        const double foot = hasLag()         ? replicaFoot
            : m_context.path("time").empty() ? 2
                                             : replicaFoot / 2;
        const double height = m_bottom - m_top - replicaHead - foot;
        const auto room = static_cast<std::size_t>(std::max(1.0, height / (21 + remarkSpace())));
        const auto lines = readKeys(room);
        double names = 10;
        for (const auto& row : m_keys) {
            names = std::max(
                names,
                m_context.measure.width(describe::withShortKeys(row.key), Typeface::Data, 13));
        }
        m_line = std::floor(std::min(
            40 + remarkSpace(), height / static_cast<double>(std::max<std::size_t>(lines, 1))));
        // Leave room for at least two values, so that the boxes rarely change their size.
        const double spare = std::max(
            0.0, height - m_line * static_cast<double>(std::max<std::size_t>(lines, 2)) - 6);
        m_top += std::floor(spare * 0.4);
        m_bottom -= std::floor(spare * 0.6);
        m_left = body.x + std::ceil(std::min(names, body.width / 5)) + 8;
        m_gap = m_copies.view.empty() || m_isStar || m_count > 4 ? 10 : 24;
        m_pitch =
            std::floor(std::min(190.0,
                                (body.x + body.width - m_left + m_gap)
                                    / static_cast<double>(std::max<std::size_t>(m_count, 1))));
    }

    [[nodiscard]] Rect boxAt(std::size_t column) const
    {
        return {m_left + m_pitch * static_cast<double>(column), m_top, m_pitch - m_gap,
                m_bottom - m_top};
    }

    /// The column of a node; m_count if it has none.
    [[nodiscard]] std::size_t columnOf(NodeId node) const
    {
        std::size_t column = 0;
        while (column < m_count && m_copies.replicas[column].node->id != node) {
            ++column;
        }
        return column;
    }

    void centred(const std::string& text, const Rect& box, double y, ColorRole color,
                 double size = 10.5)
    {
        m_context.drawText({{box.centre().x, y}, text, color, size, Typeface::Ui, Align::Centre},
                           box.width - 4);
    }

    void drawBox(std::size_t column)
    {
        const auto& node = *m_copies.replicas[column].node;
        const auto box = boxAt(column);
        const HitTarget target{HitTarget::Kind::Node, node.lastStep, node.id};
        const auto first = m_context.drawing.items.size();
        const bool crashed = node.life == Life::Crashed;
        m_context.drawing.add(RectItem{
            box,
            8,
            {},
            false,
            {crashed ? ColorRole::Bad : ColorRole::Faint, 1, crashed ? Dash::Dashed : Dash::Solid},
            true});
        m_context.drawText({{box.centre().x, box.y + 18},
                            m_context.about.nameOf(node.id),
                            m_context.isHighlighted(node.id) ? ColorRole::Cursor : ColorRole::Text,
                            13,
                            Typeface::UiBold,
                            Align::Centre},
                           box.width - 4, target);
        auto role = m_context.roleText(node);
        role.at = {box.centre().x, box.y + 32};
        role.align = Align::Centre;
        m_context.drawText(std::move(role), box.width - 4, target);
        m_context.drawing.assignKeys(first, fmt::format("replica {}", node.id.value));
    }

    /// Draws the replication arrows: from the primary to each backup, or along the chain.
    void drawFlow()
    {
        const Stroke stroke{ColorRole::Muted, 1.5};
        const auto& view = m_copies.view;
        for (std::size_t i = 1; i < view.size(); ++i) {
            const auto from = columnOf(view[m_isStar ? 0 : i - 1]);
            const auto to = columnOf(view[i]);
            if (from == m_count || to == m_count) {
                continue;
            }
            if (m_isStar) {
                const double start = boxAt(from).centre().x;
                const double end = boxAt(to).centre().x;
                const double y = m_top - 15;
                m_context.drawing.add(PathItem{{{start, m_top}, {start, y}, {end, y}}, stroke});
                m_context.drawing.add(LineItem{{end, y}, {end, m_top - 1}, stroke, true});
            } else {
                const double x = boxAt(to).x;
                m_context.drawing.add(
                    LineItem{{x - m_gap + 1, m_top + 22}, {x - 1, m_top + 22}, stroke, true});
            }
        }
    }

    /// Draws up to two lines about a replica, at the bottom of its box or at the end of its row.
    void drawStatus(std::size_t replica)
    {
        auto lines = statusOfReplica(m_context, m_copies, replica, m_statusWidth);
        const bool isBox = m_rows.nodes.empty();
        lines.resize(std::min<std::size_t>(lines.size(), isBox || m_rows.pitch >= 28 ? 2 : 1));
        const double height = 13 * static_cast<double>(lines.size());
        double y =
            isBox ? m_bottom - 8 - height : m_rows.y(replica) + (m_rows.height - height) / 2 - 2.5;
        for (const auto& [text, color] : lines) {
            y += 13;
            if (isBox) {
                centred(text, boxAt(replica), y, color, 11);
            } else {
                // Only the replicas that need attention stand out.
                m_context.drawText({{m_rows.right - m_statusWidth + 4, y},
                                    text,
                                    color == ColorRole::Good ? ColorRole::Muted : color,
                                    11},
                                   m_statusWidth - 4);
            }
        }
    }

    [[nodiscard]] static CellStyle styleOf(const ReplicaValue& held, bool crashed)
    {
        using ValueState = ReplicaValue::State;
        const bool settled = held.state != ValueState::Unapplied && held.state != ValueState::Hint;
        const auto color = held.state == ValueState::Stale ? ColorRole::Cursor
            : held.state == ValueState::Diverged           ? ColorRole::Bad
            : held.state == ValueState::Sibling            ? termColor(2 + held.sibling % 3)
                                                           : ColorRole::Calm;
        CellStyle look{settled ? CellStyle::Variant::Solid : CellStyle::Variant::Dashed, held.text,
                       colorNamedBy(held.text).value_or(color)};
        look.struck = crashed && held.unwritten;
        return look;
    }

    void drawKeyRow(const ReplicaKey& row, double top)
    {
        const double height = m_line - remarkSpace() - (m_line > 30 ? 6 : 3);
        m_context.drawText({{m_context.body.x, top + height / 2 + 4.5},
                            row.key,
                            ColorRole::Text,
                            13,
                            Typeface::Data},
                           m_left - m_context.body.x - 6);
        for (std::size_t column = 0; column < m_count; ++column) {
            const auto box = boxAt(column);
            drawValues(row, column, {box.x + 5, top, box.width - 10, height}, {0, m_line});
        }
    }

    /// Draws a replica's values for a key. The first fills `rect`, and each further value is
    /// shifted by `step`.
    void drawValues(const ReplicaKey& key, std::size_t replica, Rect rect, Point step)
    {
        const auto& log = m_copies.replicas[replica];
        const auto& values = key.values[replica];
        if (values.empty()) {
            const bool known = m_copies.isKnown(log);
            m_context.drawCell(
                rect, {known ? CellStyle::Variant::Empty : CellStyle::Variant::Unknown}, {}, {});
        }
        for (std::size_t line = 0; line < std::min(values.size(), key.lines); ++line) {
            auto held = values[line];
            if (line + 1 == key.lines && values.size() > key.lines) {
                held.remark = m_context.vocabulary.translate(
                    fmt::format("and {} more", values.size() - key.lines));
            }
            drawValue(held, log, key.key, rect);
            rect.x += step.x;
            rect.y += step.y;
        }
    }

    void drawValue(const ReplicaValue& held, const LogRow& log, const std::string& key,
                   const Rect& rect)
    {
        using ValueState = ReplicaValue::State;
        const auto node = log.node->id;
        auto look = styleOf(held, log.node->life == Life::Crashed);
        if (held.state == ValueState::Stale) {
            // Add the word "stale" if it fits, because colour alone must not carry the meaning.
            const auto word = m_context.vocabulary.translate("stale");
            const double needed =
                m_context.measure.width(word + look.text, Typeface::Data, 12) + 12;
            look.number = needed <= rect.width ? word : "";
        }
        m_hasComing = m_hasComing || held.state == ValueState::Unapplied;
        m_context.drawCell(rect, look, fmt::format("{} {} {}", node.value, key, held.remark),
                           {node, m_copies.readerOf(key, held.state), {}, key + ": " + held.text});
        if (held.unwritten && !look.struck) {
            m_context.drawing.add(IconItem{
                IconKind::Disk, {rect.x + rect.width - 3, rect.y + 1}, 13, ColorRole::Cursor});
        }
        if (showsRemarks()) {
            centred(held.remark, rect.grown(m_rows.nodes.empty() ? 5 : 3),
                    rect.y + rect.height + 11,
                    held.state == ValueState::Hint ? ColorRole::Calm : ColorRole::Muted, 10);
        }
    }

    void tell(const std::string& text, ColorRole color)
    {
        m_context.drawCaption(m_context.vocabulary.translate(text), color, m_context.body.x);
    }

    void conclude()
    {
        for (const auto& node : m_context.state.nodes) {
            if (const auto lost = numberIn(m_context.field(node, "lost")).value_or(0); lost > 0) {
                tell(fmt::format("acknowledged writes lost: {}", lost), ColorRole::Bad);
            }
        }
        for (const auto& log : m_copies.replicas) {
            if (m_copies.hasDiverged(log)) {
                tell(m_context.about.nameOf(log.node->id) + " has diverged", ColorRole::Bad);
            }
        }
        const auto first = std::ranges::find(m_keys, m_first, &ReplicaKey::key);
        if (first != m_keys.end()) {
            tellOfKey(*first);
        }
        tellOfQuorums();
    }

    void tellOfKey(const ReplicaKey& row)
    {
        using ValueState = ReplicaValue::State;
        std::string old;
        bool hasSiblings = false;
        for (std::size_t column = 0; column < m_count; ++column) {
            const auto& values = row.values[column];
            const auto has = [&](ValueState is) {
                return std::ranges::find(values, is, &ReplicaValue::state) != values.end();
            };
            hasSiblings = hasSiblings || has(ValueState::Sibling);
            old += has(ValueState::Stale)
                ? " " + m_context.about.nameOf(m_copies.replicas[column].node->id)
                : "";
        }
        const auto* newest = m_copies.newest();
        if (hasSiblings) {
            tell(fmt::format("concurrent versions of {}", row.key), ColorRole::Strong);
        } else if (newest != nullptr && !m_context.options.request) {
            tellOfNewestWrite(*newest);
        } else if (!old.empty()) {
            tell(fmt::format("{} is stale on{}", row.key, old), ColorRole::Cursor);
        } else if (m_copies.differIn(row.key)) {
            tell(fmt::format("the replicas of {} differ", row.key), ColorRole::Cursor);
        }
    }

    void tellOfNewestWrite(const LogRow& newest)
    {
        // A log may end with entries that write no key.
        constexpr std::uint64_t furthest = 16;
        auto index = newest.last();
        const auto* entry = newest.at(index);
        while (entry != nullptr && !writesKey(m_context.about, *entry)) {
            entry = newest.last() - index < furthest ? newest.at(--index) : nullptr;
        }
        if (entry == nullptr) {
            return;
        }
        const auto disks = std::ranges::count_if(m_copies.replicas, [&](const LogRow& log) {
            const auto* own = log.at(index);
            return index < log.start
                || (own != nullptr && entryEpoch(*own) == entryEpoch(*entry)
                    && !log.isUnwritten(index));
        });
        const auto all = m_copies.replicas.size();
        tell(fmt::format("{} is on {} of {} disks",
                         valueDisplayText(*entry, m_context.about, m_context.vocabulary), disks,
                         all),
             static_cast<std::size_t>(disks) == all ? ColorRole::Good : ColorRole::Cursor);
    }

    /// Returns the kind of round that is named like the meaning "readQuorum" or "writeQuorum";
    /// nullptr if the trace has no such rounds.
    [[nodiscard]] const node::RoundCard* roundsOf(std::string_view meaning) const
    {
        if (m_context.trace == nullptr) {
            return nullptr;
        }
        const auto kinds = analysis::rounds::roundCardsOf(m_context.trace->about());
        const auto kind = std::ranges::find(kinds, meaning, &node::RoundCard::name);
        return kind != kinds.end() ? *kind : nullptr;
    }

    /// Returns the quorum that the rounds have marked, or else the parameter.
    [[nodiscard]] std::optional<std::uint64_t> quorumOf(std::string_view meaning) const
    {
        const auto* kind = roundsOf(meaning);
        const auto round = kind != nullptr
            ? analysis::rounds::firstRoundOf(*m_context.trace, *kind, m_context.state.event)
            : std::nullopt;
        return round
            ? round->quorum
            : numberIn(ValueFormatter(m_context.about, nullptr).find(m_context.path(meaning)));
    }

    /// Adds a caption for a read or write that still waits for a quorum of responses.
    void tellOfQuorums()
    {
        for (const auto& log : m_copies.replicas) {
            const auto& pairs = elementsOf(m_context.field(*log.node, "operations"));
            if (pairs.size() < 2 || log.node->life != Life::Up) {
                continue;
            }
            const ValueFormatter operation(m_context.about, &pairs.back());
            const bool reads = operation.holds(m_context.path("reading"));
            const auto needed = quorumOf(reads ? "readQuorum" : "writeQuorum");
            if (needed && operation.holds(m_context.path("open"))) {
                const auto answers = operation.formatPath(
                    m_context.path(reads ? "readAnswers" : "writeAnswers"), {});
                tell(fmt::format("{} has {} of {} responses", m_context.about.nameOf(log.node->id),
                                 answers, *needed),
                     ColorRole::Cursor);
                return;
            }
        }
    }

    void drawLegend()
    {
        const auto& words = m_context.vocabulary;
        std::vector<std::string> parts;
        if (m_folded > 0) {
            parts.push_back(words.counted(m_folded, "1 more key", "{} more keys"));
        }
        if (m_foldedNodes > 0) {
            parts.push_back(words.counted(m_foldedNodes, "1 more node", "{} more nodes"));
        }
        if (m_hasComing) {
            parts.push_back(words.translate("dashed: received, not yet applied"));
        }
        if (quorumOf("readQuorum") && quorumOf("writeQuorum")) {
            parts.push_back(words.translate(fmt::format(
                "quorums: write {}, read {}", *quorumOf("writeQuorum"), *quorumOf("readQuorum"))));
        }
        if (m_keys.empty()) {
            const bool known = std::ranges::all_of(
                m_copies.replicas, [&](const LogRow& log) { return m_copies.isKnown(log); });
            parts.push_back(words.translate(known ? "no data yet" : "unknown"));
        }
        m_context.drawLegendText(parts);
    }

    BoardContext& m_context;
    ReplicaContents m_copies;
    bool m_isStar;
    double m_top;
    double m_bottom;
    std::vector<ReplicaKey> m_keys{};
    std::string m_first{}; ///< the most relevant key
    std::size_t m_folded = 0; ///< a lower bound on the number of hidden keys
    std::size_t m_count = 0; ///< the number of replicas that fit
    std::size_t m_foldedNodes = 0;
    double m_left = 0;
    NodeRows m_rows{}; ///< without nodes if the board draws boxes
    double m_statusWidth = 0;
    double m_pitch = 0;
    double m_gap = 0;
    double m_line = 0; ///< the height of one value, with its gap
    bool m_hasComing = false;
};

} // namespace

void drawReplicas(BoardContext& context)
{
    ReplicasBoard(context).draw();
}

} // namespace lightcone::render

#include "engine/describe/text.h"
#include "engine/render/boards/ballots_history.h"
#include "engine/render/boards/chosen_values.h"
#include "engine/render/boards/log_row.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <ranges>

// The board of ballots: a row for each node and a column for each ballot of one slot.
namespace lightcone::render {

using describe::Facet;
using describe::Value;

namespace {

constexpr double ballotGap = 9;
constexpr double minBallotWidth = 80;
constexpr double narrowBallotWidth = 62; ///< used if fewer than three wider columns fit
constexpr double learnedWidth = 62;

using BallotPhase = BallotQuorums::Phase;

BallotQuorums quorumsOnBoard(const BoardContext& context)
{
    return ballotQuorumsOf(context.about, context.card, context.trace, context.state.event);
}

/// Returns each chosen value with the first ballot that chose it. A correct run has at most one
/// chosen value.
std::vector<ChosenValue> choicesIn(const BallotHistory& history, const BallotQuorums& quorums)
{
    std::vector<ChosenValue> choices;
    for (const auto& [ballot, round] : history.rounds) {
        for (const auto& [value, nodes] : round.acceptors()) {
            auto quorum = quorums.among(nodes, BallotPhase::Accept);
            const bool isNew =
                std::ranges::find(choices, value, &ChosenValue::value) == choices.end();
            if (!quorum.empty() && isNew) {
                choices.push_back({ballot, value, std::move(quorum)});
            }
        }
    }
    return choices;
}

class BallotsBoard
{
public:
    explicit BallotsBoard(BoardContext& context)
        : m_context(context)
        , m_quorums(quorumsOnBoard(context))
        , m_history(ballotHistoryOf(context, m_quorums.acceptors))
        , m_rows(context.drawNodeRows(rowNodes(), context.body.y + 20,
                                      context.body.y + context.body.height))
        , m_choices(choicesIn(m_history, m_quorums))
    {
    }

    void draw()
    {
        layOutColumns();
        drawHeldValues();
        for (std::size_t column = 0; column < m_area; ++column) {
            drawColumn(column);
        }
        if (m_context.staging.shows("learned")) {
            drawLearned();
        }
        drawGrid();
        if (!m_context.isQuestionOpen() && m_context.staging.shows("conclusions")) {
            frameChoices();
            tellOfNewest();
        }
        drawKey();
    }

private:
    /// Returns the nodes that get rows. In a large cluster the acceptors come first, so that their
    /// rows stay visible if other rows are folded.
    [[nodiscard]] std::vector<const trace::NodeState*> rowNodes() const
    {
        auto nodes = m_context.members("rows");
        if (nodes.size() > 7) {
            std::stable_partition(nodes.begin(), nodes.end(),
                                  [&](const auto* node) { return m_quorums.isAcceptor(node->id); });
        }
        return nodes;
    }

    /// Divides the width into columns. If an acceptor's current value is in a ballot that does not
    /// fit, the first column shows such values instead of a ballot.
    void layOutColumns()
    {
        const double width = m_rows.right - m_rows.left - learnedWidth - 4;
        const auto fitting = [width](double each) {
            return static_cast<std::size_t>(std::max(2.0, width / (each + ballotGap)));
        };
        m_area =
            std::max(fitting(minBallotWidth), std::min<std::size_t>(3, fitting(narrowBallotWidth)));
        m_pitch = std::floor(width / static_cast<double>(m_area));
        m_left = m_rows.left;
        selectBallots();
        if (std::ranges::any_of(m_rows.nodes,
                                [this](const auto* node) { return hiddenBallotOf(*node) != 0; })) {
            --m_area;
            m_left += m_pitch;
            selectBallots();
        }
    }

    /// Returns the ballot of the value that the acceptor holds now, if no other cell shows that
    /// value. Returns 0 otherwise.
    [[nodiscard]] std::uint64_t hiddenBallotOf(const trace::NodeState& node) const
    {
        const auto log = logOf(m_context, node);
        const auto* entry = log.at(m_history.slot);
        for (const auto& [ballot, round] : m_history.rounds | std::views::reverse) {
            const auto* action = round.shownActionOf(node.id);
            if (action != nullptr && action->kind == AcceptorAction::Kind::Accepted
                && action->disk != AcceptorAction::DiskState::Lost) {
                // A crashed node's last state may have a later value that its disk lacks.
                const bool holds = node.life == trace::Life::Crashed
                    || (entry != nullptr && entryEpoch(*entry) == ballot);
                return holds && !log.isCommitted(m_history.slot)
                        && !std::ranges::contains(m_shown, ballot)
                    ? ballot
                    : 0;
            }
        }
        return 0;
    }

    /// Draws the acceptors' current values whose ballots have no column, each with its ballot.
    void drawHeldValues()
    {
        if (m_left == m_rows.left) {
            return;
        }
        Rect rect{m_rows.left, 0, m_pitch - ballotGap, m_rows.height};
        drawHead(m_context.vocabulary.translate("still holds"), rect, m_pitch - 3);
        for (std::size_t row = 0; row < m_rows.nodes.size(); ++row) {
            const auto& node = *m_rows.nodes[row];
            rect.y = m_rows.y(row);
            if (const auto ballot = hiddenBallotOf(node); ballot != 0) {
                drawExecution(*m_history.rounds.at(ballot).shownActionOf(node.id), node, ballot,
                              rect);
            } else if (m_quorums.isAcceptor(node.id)) {
                m_context.drawCell(rect, {}, {}, {});
            }
        }
    }

    /// Selects the ballots that get a column. The order of priority is: the newest ballot, the
    /// ballots that chose a value, the newest ballot with a proposal, and then the others from new
    /// to old.
    void selectBallots()
    {
        const auto& rounds = m_history.rounds;
        std::set<std::uint64_t> shown;
        const auto take = [&](std::uint64_t ballot) {
            if (shown.size() < m_area) {
                shown.insert(ballot);
            }
        };
        if (!rounds.empty()) {
            take(rounds.rbegin()->first);
        }
        for (const auto& choice : m_choices) {
            take(choice.ballot);
        }
        const auto proposal = std::find_if(rounds.rbegin(), rounds.rend(), [](const auto& each) {
            return each.second.hasProposal();
        });
        if (proposal != rounds.rend()) {
            take(proposal->first);
        }
        for (auto round = rounds.rbegin(); round != rounds.rend(); ++round) {
            take(round->first);
        }
        m_shown.assign(shown.begin(), shown.end());
    }

    [[nodiscard]] Rect cellAt(std::size_t column, std::size_t row) const
    {
        return {m_left + m_pitch * static_cast<double>(column), m_rows.y(row), m_pitch - ballotGap,
                m_rows.height};
    }

    [[nodiscard]] std::size_t columnOf(std::uint64_t ballot) const
    {
        return static_cast<std::size_t>(std::ranges::find(m_shown, ballot) - m_shown.begin());
    }

    void drawHead(const std::string& text, const Rect& cell, double room)
    {
        m_context.drawText({{cell.centre().x, m_rows.top - 9},
                            text,
                            ColorRole::Muted,
                            11,
                            Typeface::Ui,
                            Align::Centre},
                           room);
    }

    void drawColumn(std::size_t column)
    {
        const auto ballot = column < m_shown.size() ? m_shown[column] : 0;
        const auto* round = ballot != 0 ? &m_history.rounds.at(ballot) : nullptr;
        if (round != nullptr) {
            auto head = m_context.vocabulary.translate(fmt::format("ballot {}", ballot));
            for (const auto proposer : round->proposers) {
                head += " · " + m_context.about.nameOf(proposer);
            }
            drawHead(head, cellAt(column, 0), m_pitch - 3);
        }
        for (std::size_t row = 0; row < m_rows.nodes.size(); ++row) {
            const auto& node = *m_rows.nodes[row];
            const auto* action = round != nullptr ? round->shownActionOf(node.id) : nullptr;
            if (action != nullptr) {
                drawExecution(*action, node, ballot, cellAt(column, row));
            } else if (m_quorums.isAcceptor(node.id)) {
                const bool unknown = round != nullptr && isUntold(node, ballot);
                m_context.drawCell(
                    cellAt(column, row),
                    {unknown ? CellStyle::Variant::Unknown : CellStyle::Variant::Empty}, {}, {});
            }
        }
    }

    /// Returns true if the node's action in this ballot is unknown, because it may have happened
    /// before the oldest event that was read.
    [[nodiscard]] bool isUntold(const trace::NodeState& node, std::uint64_t ballot) const
    {
        const auto promised = numberIn(m_context.field(node, "epoch", Facet::Epoch));
        if (!promised) {
            return node.life != trace::Life::NotStarted;
        }
        const auto& deeds = m_history.rounds.at(ballot).actions;
        return !m_history.complete && *promised > ballot
            && (ballot == m_history.rounds.begin()->first
                || std::ranges::any_of(deeds,
                                       [](const AcceptorAction& action) { return !action.event; }));
    }

    /// Returns a cell source that leads to the event at which the node's field last changed.
    [[nodiscard]] CellSource sourceOf(NodeId node, std::string_view meaning, Facet facet) const
    {
        return {node, [path = std::string(m_context.path(meaning, facet))](const Value& state) {
                    const auto* value = state.findPath(path);
                    const auto& elements = elementsOf(value);
                    return value == nullptr ? std::string()
                                            : std::to_string(elements.size())
                            + describe::toText(elements.empty() ? *value : elements.back());
                }};
    }

    void drawExecution(const AcceptorAction& action, const trace::NodeState& node,
                       std::uint64_t ballot, const Rect& rect)
    {
        const bool accepted = action.kind == AcceptorAction::Kind::Accepted;
        CellStyle look{CellStyle::Variant::Dashed, m_context.vocabulary.translate("promised"),
                       ColorRole::Muted};
        if (accepted) {
            look = {CellStyle::Variant::Solid, action.value, colorOfValue(action.value),
                    std::ranges::contains(m_shown, ballot) ? "" : std::to_string(ballot)};
        } else if (action.kind == AcceptorAction::Kind::Refused) {
            look = {CellStyle::Variant::Dashed, m_context.vocabulary.translate("refused"),
                    ColorRole::Bad};
        }
        const auto promised = numberIn(m_context.field(node, "epoch", Facet::Epoch));
        look.struck = action.disk == AcceptorAction::DiskState::Lost
            || (action.kind == AcceptorAction::Kind::Promised && promised && *promised < ballot);
        m_hasLost = m_hasLost || look.struck;
        auto source = accepted ? sourceOf(node.id, "log", Facet::Log)
                               : sourceOf(node.id, "epoch", Facet::Epoch);
        source.event = action.event;
        source.tip =
            m_context.vocabulary.translate(fmt::format("ballot {}", ballot)) + ": " + look.text;
        m_context.drawCell(rect, look, fmt::format("{} {}", node.id.value, ballot),
                           std::move(source));
        if (action.disk == AcceptorAction::DiskState::Writing && m_context.staging.shows("disks")) {
            m_hasUnwritten = true;
            m_context.drawing.add(IconItem{
                IconKind::Disk, {rect.x + rect.width - 3, rect.y + 1}, 13, ColorRole::Cursor});
        }
    }

    /// Returns the colour of a value, which is the same in all ballots.
    [[nodiscard]] ColorRole colorOfValue(const std::string& value) const
    {
        for (const auto& [ballot, round] : m_history.rounds) {
            if (std::ranges::find(round.actions, value, &AcceptorAction::value)
                != round.actions.end()) {
                return colorNamedBy(value).value_or(termColor(ballot));
            }
        }
        return colorNamedBy(value).value_or(ColorRole::Calm);
    }

    void drawLearned()
    {
        Rect rect{m_rows.right - learnedWidth, 0, learnedWidth, m_rows.height};
        const double x = rect.x - 7;
        m_context.drawing.add(
            LineItem{{x, m_rows.top - 18}, {x, m_rows.bottom()}, {ColorRole::Line, 1}});
        drawHead(m_context.vocabulary.translate("has learned"), rect, learnedWidth + 6);
        for (std::size_t row = 0; row < m_rows.nodes.size(); ++row) {
            const auto& node = *m_rows.nodes[row];
            rect.y = m_rows.y(row);
            CellStyle look;
            if (const auto value = valueLearnedBy(m_context, node, m_history.slot)) {
                look = {CellStyle::Variant::Solid,
                        value->empty() ? m_context.vocabulary.translate("snapshot") : *value,
                        colorOfValue(*value)};
                m_learned = value;
            } else if (node.life != trace::Life::NotStarted
                       && m_context.field(node, "committed", Facet::Committed) == nullptr) {
                look.variant = CellStyle::Variant::Unknown;
            }
            m_context.drawCell(rect, look, fmt::format("{} learned", node.id.value),
                               sourceOf(node.id, "committed", Facet::Committed));
        }
    }

    /// Draws separator lines between the rows of a grid quorum system.
    void drawGrid()
    {
        std::uint64_t above = 0;
        for (std::size_t row = 0; row < m_rows.nodes.size() && m_quorums.columns != 0; ++row) {
            if (!m_quorums.isAcceptor(m_rows.nodes[row]->id)) {
                continue;
            }
            if (above != 0 && above % m_quorums.columns == 0) {
                const double y = m_rows.y(row) - (m_rows.pitch - m_rows.height) / 2;
                m_context.drawing.add(
                    LineItem{{m_context.body.x, y}, {m_rows.right, y}, {ColorRole::Muted, 1}});
            }
            ++above;
        }
    }

    void frameChoices()
    {
        const auto color = m_choices.size() > 1 ? ColorRole::Bad : ColorRole::Good;
        for (const auto& choice : m_choices) {
            const auto column = columnOf(choice.ballot);
            std::optional<Rect> run;
            for (std::size_t row = 0; row <= m_rows.nodes.size() && column < m_shown.size();
                 ++row) {
                if (row < m_rows.nodes.size() && choice.nodes.contains(m_rows.nodes[row]->id)) {
                    run = run.value_or(cellAt(column, row));
                    run->height = m_rows.y(row) + m_rows.height - run->y;
                } else if (run) {
                    m_context.drawFrame(*run, color);
                    run.reset();
                }
            }
        }
        if (m_choices.size() > 1) {
            tell(fmt::format("two values are chosen: {} and {}", m_choices[0].value,
                             m_choices[1].value),
                 color, m_choices[0].ballot);
        } else if (!m_choices.empty()) {
            const auto& choice = m_choices.front();
            tell(m_quorums.columns != 0 ? fmt::format("a whole column: {} is chosen", choice.value)
                                        : fmt::format("{} of {}: {} is chosen", choice.nodes.size(),
                                                      m_quorums.acceptors.size(), choice.value),
                 color, choice.ballot);
        } else if (m_learned && !m_learned->empty() && !m_history.complete) {
            tell(fmt::format("{} is chosen", *m_learned), color, 0);
        }
    }

    /// Adds a caption about the newest ballot, such as "promised by 1, needs 2" or "must propose
    /// red".
    void tellOfNewest()
    {
        if (m_history.rounds.empty() || m_choices.size() > 1
            || (m_learned && !m_history.complete)) {
            return;
        }
        const auto& [ballot, round] = *m_history.rounds.rbegin();
        const bool isBound = !m_choices.empty() && m_choices.front().ballot < ballot;
        const auto promisers = round.promisers();
        const bool isGrid = m_quorums.columns != 0;
        if (round.hasProposal() && m_choices.empty()) {
            tellOfAcceptances(ballot, round);
        } else if (!round.hasProposal()
                   && m_quorums.among(promisers, BallotPhase::Promise).empty()) {
            tell(isGrid ? "no whole row has promised"
                        : fmt::format("promised by {}, needs {}", promisers.size(),
                                      m_quorums.promises),
                 ColorRole::Cursor, ballot);
        } else if (isBound && (!m_learned || round.hasProposal())) {
            const auto proposer = round.proposers.size() == 1 && !m_context.isInLesson()
                ? m_context.about.nameOf(*round.proposers.begin()) + " "
                : std::string();
            tell(fmt::format("{}must propose {}", proposer, m_choices.front().value),
                 ColorRole::Cursor, ballot);
        } else if (!round.hasProposal() && (!m_learned || !m_context.path("slots").empty())) {
            tell(isGrid ? "a whole row has promised"
                        : fmt::format("promised by {}: a quorum", promisers.size()),
                 ColorRole::Cursor, ballot);
        }
    }

    void tellOfAcceptances(std::uint64_t ballot, const BallotRound& round)
    {
        std::set<NodeId> nodes;
        for (const auto& action : round.actions) {
            if (action.kind == AcceptorAction::Kind::Accepted
                && action.disk != AcceptorAction::DiskState::Lost) {
                nodes.insert(action.node);
            }
        }
        tell(!m_quorums.among(nodes, BallotPhase::Accept).empty()
                 ? "not chosen until a quorum has it on disk"
                 : m_quorums.columns != 0
                 ? "no whole column has accepted"
                 : fmt::format("accepted by {}, needs {}", nodes.size(), m_quorums.acceptances),
             ColorRole::Cursor, ballot);
    }

    void tell(const std::string& text, ColorRole color, std::uint64_t ballot)
    {
        color = color == ColorRole::Good ? colorNamedBy(text).value_or(color) : color;
        m_context.drawCaption(m_context.vocabulary.translate(text), color,
                              cellAt(columnOf(ballot), 0).centre().x);
    }

    void drawKey()
    {
        const auto& words = m_context.vocabulary;
        std::vector<std::string> parts;
        if (!m_context.path("slots").empty()) {
            parts.push_back(words.translate(fmt::format("slot {}", m_history.slot)));
        }
        if (m_hasLost) {
            parts.push_back(words.translate("struck out: lost in crash"));
        }
        if (m_hasUnwritten) {
            parts.push_back(words.translate("disk: still writing"));
        }
        if (m_shown.size() < m_history.rounds.size()) {
            parts.push_back(words.translate("other ballots are hidden"));
        }
        parts.push_back(words.translate("solid: accepted"));
        m_context.drawLegendText(parts);
    }

    BoardContext& m_context;
    BallotQuorums m_quorums;
    BallotHistory m_history;
    NodeRows m_rows;
    std::vector<ChosenValue> m_choices;
    std::vector<std::uint64_t> m_shown{};
    std::size_t m_area = 1; ///< the number of ballot columns that fit
    double m_left = 0; ///< the left edge of the first ballot's column
    double m_pitch = 0;
    std::optional<std::string> m_learned{}; ///< the value that some node has learned
    bool m_hasLost = false;
    bool m_hasUnwritten = false;
};

} // namespace

void drawBallots(BoardContext& context)
{
    if (context.staging.board == "duel") {
        const auto quorums = quorumsOnBoard(context);
        const auto history = ballotHistoryOf(context, quorums.acceptors);
        drawBallotDuel(context, history, choicesIn(history, quorums));
        return;
    }
    context.centreBody(20 + maxRowPitch * static_cast<double>(context.members("rows").size()));
    BallotsBoard(context).draw();
}

} // namespace lightcone::render

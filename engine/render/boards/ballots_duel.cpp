#include "engine/render/boards/ballots_history.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

// The "duel" view of the ballots board. Each proposer is a line that rises with its ballots.
namespace lightcone::render {

namespace {

constexpr std::size_t maxBids = 8;
constexpr double bidRadius = 14;
constexpr double rivalWidth = 92;

/// One proposer's ballot.
struct ProposerBallot
{
    std::uint64_t ballot = 0;
    NodeId proposer{};
};

/// Plots the newest ballots. Both axes show a ballot's rank and not its number, so each ballot is
/// one step to the right of the previous ballot, and one step above it.
class BallotDuelChart
{
public:
    BallotDuelChart(BoardContext& context, const BallotHistory& history,
                    const std::vector<ChosenValue>& choices)
        : m_context(context)
        , m_choices(choices)
    {
        for (const auto& [ballot, round] : history.rounds) {
            for (const auto proposer : round.proposers) {
                if (context.staging.shows(proposer)) {
                    m_bids.push_back({ballot, proposer});
                    m_rivals.insert(proposer);
                }
            }
        }
        if (m_bids.size() > maxBids) {
            m_bids.erase(m_bids.begin(), m_bids.end() - maxBids);
        }
        for (const auto* node : context.members("rows")) {
            m_chosen = m_chosen ? m_chosen : valueLearnedBy(context, *node, history.slot);
        }
        if (!choices.empty()) {
            m_chosen = choices.front().value;
        }
    }

    void draw()
    {
        drawAxes();
        for (const auto rival : m_rivals) {
            drawLine(rival);
        }
        for (std::size_t place = 0; place < m_bids.size(); ++place) {
            drawBid(place);
        }
        if (!m_context.isQuestionOpen() && !m_bids.empty()) {
            conclude();
        }
    }

private:
    [[nodiscard]] double right() const
    {
        return m_context.body.x + m_context.body.width - rivalWidth;
    }

    [[nodiscard]] Point at(std::size_t place) const
    {
        const auto& body = m_context.body;
        const double share = (static_cast<double>(place) + 0.6) / (maxBids + 0.2);
        return {body.x + 6 + (right() - body.x - 6) * share,
                body.y + (body.height - 6) * (1 - share)};
    }

    /// Returns a proposer's colour. Green and blue are avoided, because they are often the names of
    /// the proposed values.
    [[nodiscard]] ColorRole colorOfRival(NodeId rival) const
    {
        static constexpr std::array colors{ColorRole::Strong, ColorRole::Cursor, ColorRole::Owner3,
                                           ColorRole::Busy, ColorRole::Owner7};
        const auto& members = m_context.about.members;
        const auto place = std::ranges::find(members, rival, &node::Member::id) - members.begin();
        return colors.at(static_cast<std::size_t>(place) % colors.size());
    }

    void drawAxes()
    {
        const auto& body = m_context.body;
        const Point corner{body.x + 4, body.y + body.height - 4};
        m_context.drawing.add(LineItem{corner, {corner.x, body.y}, {ColorRole::Faint, 1}, true});
        m_context.drawing.add(LineItem{corner, {right(), corner.y}, {ColorRole::Faint, 1}, true});
        m_context.drawText({{corner.x + 9, body.y + 8},
                            m_context.vocabulary.translate("higher ballot"),
                            ColorRole::Muted,
                            11},
                           body.width / 2);
        m_context.drawText({{right() + 8, corner.y + 4},
                            m_context.vocabulary.translate("later"),
                            ColorRole::Muted,
                            11},
                           rivalWidth - 8);
    }

    /// Draws a proposer's line. The line is solid while the proposer has the highest ballot, and
    /// dashed after a higher ballot appears.
    void drawLine(NodeId rival)
    {
        const Stroke ahead{colorOfRival(rival), 3};
        const Stroke behind{ahead.color, 1.5, Dash::Dashed, 0.7};
        std::optional<std::size_t> last;
        for (std::size_t place = 0; place <= m_bids.size(); ++place) {
            const bool isEnd = place == m_bids.size();
            if (!isEnd && m_bids[place].proposer != rival) {
                continue;
            }
            if (last) {
                const auto from = at(*last);
                const Point corner{isEnd ? right() : at(place).x, from.y};
                const Point outbid{*last + 1 < m_bids.size() ? at(*last + 1).x : corner.x, from.y};
                m_context.drawing.add(LineItem{from, outbid, ahead});
                m_context.drawing.add(LineItem{outbid, corner, behind});
                if (isEnd) {
                    drawRival(rival, *last);
                } else {
                    m_context.drawing.add(LineItem{corner, at(place), ahead});
                }
            }
            last = place;
        }
    }

    void drawRival(NodeId rival, std::size_t place)
    {
        const auto* node = m_context.state.node(rival);
        if (node == nullptr) {
            return;
        }
        const HitTarget target{HitTarget::Kind::Node, node->lastStep, rival};
        const auto name = fitText(m_context.measure,
                                  {{right() + 8, at(place).y + 4.5},
                                   m_context.about.nameOf(rival),
                                   colorOfRival(rival),
                                   13,
                                   Typeface::UiBold},
                                  rivalWidth / 2);
        const auto box = textBounds(m_context.measure, name);
        const bool isOutbid = m_bids[place].ballot < m_bids.back().ballot && !m_chosen;
        auto state = node->life != trace::Life::Up
            ? m_context.roleText(*node)
            : TextItem{{},
                       isOutbid ? m_context.vocabulary.translate("preempted") : "",
                       ColorRole::Muted,
                       11};
        state.at = {box.x + box.width + 6, name.at.y};
        m_context.drawing.add(name, target);
        m_context.drawText(std::move(state), rivalWidth - box.width - 10, target);
    }

    void drawBid(std::size_t place)
    {
        const auto [ballot, proposer] = m_bids[place];
        const auto centre = at(place);
        const auto color = colorOfRival(proposer);
        const bool chose = !m_context.isQuestionOpen()
            && std::ranges::contains(m_choices, ballot, &ChosenValue::ballot);
        const bool isFilled = chose || ballot == m_bids.back().ballot;
        const HitTarget target{HitTarget::Kind::Node, {}, proposer};
        const auto text = std::to_string(ballot);
        const double wide = std::clamp(m_context.measure.width(text, Typeface::UiBold, 12) / 2 + 4,
                                       bidRadius, 2 * bidRadius);
        if (chose) {
            m_context.drawing.add(EllipseItem{
                centre, wide + 4, bidRadius + 4, {}, false, {ColorRole::Good, 2.5}, true});
        }
        m_context.drawing.add(EllipseItem{centre,
                                          wide,
                                          bidRadius,
                                          {isFilled ? color : ColorRole::Panel},
                                          true,
                                          {color, 1.8},
                                          true},
                              target);
        m_context.drawText({{centre.x, centre.y + 4.3},
                            text,
                            isFilled ? ColorRole::Panel : color,
                            12,
                            Typeface::UiBold,
                            Align::Centre},
                           2 * wide - 3, target);
    }

    void conclude()
    {
        const auto text = m_choices.size() > 1 ? fmt::format("two values are chosen: {} and {}",
                                                             m_choices[0].value, m_choices[1].value)
            : m_chosen                         ? *m_chosen + " is chosen"
                                               : "nothing is chosen yet";
        m_context.drawCaption(m_context.vocabulary.translate(text),
                              m_choices.size() > 1 ? ColorRole::Bad
                                  : m_chosen ? colorNamedBy(*m_chosen).value_or(ColorRole::Good)
                                             : ColorRole::Text,
                              m_context.body.centre().x);
    }

    BoardContext& m_context;
    const std::vector<ChosenValue>& m_choices;
    std::vector<ProposerBallot> m_bids{}; ///< sorted by ascending ballot
    std::set<NodeId> m_rivals{};
    std::optional<std::string> m_chosen{};
};

} // namespace

void drawBallotDuel(BoardContext& context, const BallotHistory& history,
                    const std::vector<ChosenValue>& choices)
{
    context.centreBody(context.body.width * 0.7);
    BallotDuelChart(context, history, choices).draw();
}

} // namespace lightcone::render

#pragma once

#include "tests/engine/lessons/stops.h"

#include <algorithm>

namespace lightcone::render {

/// The board at the end of a scenario, at its size on a laptop screen.
class PlayedBoard
{
public:
    explicit PlayedBoard(const std::string& scenario)
        : m_recording(session::recordScenario(scenario::parser::preparePlan(
                                                  scenario::parser::parseScenario(scenario).value())
                                                  .value())
                          .value())
    {
        for (const auto& failure : m_recording.run->failures()) {
            ADD_FAILURE() << failure.text;
        }
        about = m_recording.trace->about();
        state = m_recording.states->at(EventId(m_recording.trace->size()));
        options.width = 471;
        options.height = 324;
        options.now = m_recording.run->now();
    }

    trace::RunInfo about;
    trace::ClusterState state;
    TopologyOptions options;
    bool withTrace = true;

    [[nodiscard]] Board board() const
    {
        auto drawn = render::drawBoard(about, state, withTrace ? m_recording.trace.get() : nullptr,
                                       options, SvgMeasure());
        EXPECT_THAT(diagnosticsOf(drawn.drawing, SvgMeasure()), testing::IsEmpty());
        return drawn;
    }

    [[nodiscard]] std::vector<std::string> texts() const { return allTexts(board().drawing); }

    /// Returns a node's cells in drawing order. A dashed cell is written as "(x)", and a
    /// struck-through cell as "-x".
    [[nodiscard]] std::vector<std::string> cellsOf(const std::string& node) const
    {
        std::vector<std::string> cells;
        bool dashed = false;
        for (const auto& item : board().drawing.items) {
            if (item.hitTarget.kind != HitTarget::Kind::Cell
                || about.nameOf(item.hitTarget.node) != node) {
                continue;
            }
            if (const auto* rect = std::get_if<RectItem>(&item.shape)) {
                dashed = rect->stroke.dash == Dash::Dashed;
            } else if (const auto* text = std::get_if<TextItem>(&item.shape)) {
                cells.push_back((text->struck ? "-" : "")
                                + (dashed ? "(" + text->text + ")" : text->text));
            }
        }
        return cells;
    }

    [[nodiscard]] std::size_t count(IconKind kind) const
    {
        const auto items = board().drawing.items;
        return static_cast<std::size_t>(
            std::ranges::count_if(items, [kind](const DrawingItem& item) {
                const auto* own = std::get_if<IconItem>(&item.shape);
                return own != nullptr && own->icon == kind;
            }));
    }

    /// Returns the event that a click on a node's cell leads to, such as "Write CommitRecord". For
    /// a delivery, the text names the message.
    [[nodiscard]] std::string writerOf(const std::string& node, const std::string& cell) const
    {
        const auto drawn = board();
        const auto& trace = *m_recording.trace;
        for (const auto& item : drawn.drawing.items) {
            const auto* text = std::get_if<TextItem>(&item.shape);
            if (text != nullptr && text->text == cell
                && item.hitTarget.kind == HitTarget::Kind::Cell
                && about.nameOf(item.hitTarget.node) == node) {
                const auto& event = trace[render::findWritingEvent(
                    drawn.cells.at(item.hitTarget.count), *m_recording.states, state.event)];
                const auto& payload = event.payload ? event.payload : trace[event.cause].payload;
                return fmt::format("{} {}", describe::nameOf(event.kind), payload->name());
            }
        }
        return "no such cell";
    }

    /// Draws the board with the card's fields pointing at each other's paths, as a malicious file
    /// could make them.
    void drawWithMixedUpCards()
    {
        auto& fields = about.card.pictures.boards.at(0).fields;
        const auto proper = fields;
        for (auto& field : fields) {
            const auto own = field.path;
            for (std::size_t i = 0; i < proper.size(); i += 3) {
                field.path = proper[(i + own.size()) % proper.size()].path;
                const auto drawn =
                    render::drawBoard(about, state, m_recording.trace.get(), options, SvgMeasure());
                EXPECT_GT(allTexts(drawn.drawing).size(), 2U);
            }
            field.path = own;
        }
    }

private:
    session::Recording m_recording;
};

} // namespace lightcone::render

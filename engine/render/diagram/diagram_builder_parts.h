#pragma once

#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/diagram/diagram_builder.h"
#include "engine/render/diagram/step_labels.h"
#include "engine/render/drawing/label.h"
#include "engine/trace/capabilities.h"

#include <map>
#include <set>

namespace lightcone::render {

/// The implementation of buildDiagram(). Only diagram_builder.cpp and diagram_messages.cpp include
/// this file.
class DiagramBuilder
{
public:
    DiagramBuilder(const trace::Trace& trace, const DiagramSelection& selection,
                   const Vocabulary& vocabulary);

    MessageDiagram build();

private:
    // Steps, faults and rounds: diagram_builder.cpp
    [[nodiscard]] std::optional<std::size_t> laneOf(NodeId node) const;
    [[nodiscard]] bool shows(EventId id) const;
    [[nodiscard]] bool isBackground(EventId id) const;
    [[nodiscard]] bool mayFormRound(EventId send) const;
    void chooseRounds();
    [[nodiscard]] bool showsAnyRequestLike(EventId request) const;
    [[nodiscard]] std::vector<std::size_t> shownRoundsOf(EventId send) const;
    void addExtraStep(const DiagramStep& step);
    void addEvent(EventId id);
    DiagramStep& addStep(EventId id);
    [[nodiscard]] std::optional<std::size_t> stepOf(EventId id) const;
    [[nodiscard]] bool isNewest(std::optional<std::size_t> step) const;
    static bool hasLabel(const DiagramStep& step);
    static void applyLabel(DiagramStep& step, StepLabel label);
    [[nodiscard]] std::string stampOf(EventId id) const;
    static void addStamp(DiagramStep& step, std::string stamp);
    [[nodiscard]] StepLabel changeOf(EventId id, bool isLateReply = false) const;
    void addOwnStep(EventId id);
    void addNote(EventId id);
    void addLandmark(EventId id);
    void markLostWrites(EventId crash);
    void addRounds();
    void captionByEffects(EventId last);
    void fadeAfterCursor();

    // Messages and client operations: diagram_messages.cpp
    [[nodiscard]] StepText textOfMessage(EventId id, std::string text) const;
    void addMessage(EventId id);
    [[nodiscard]] std::optional<std::size_t> sourceOf(EventId id, const MessageLabel& label) const;
    [[nodiscard]] std::string nameOfMessage(EventId id, const MessageLabel& label,
                                            std::optional<std::size_t> source) const;
    void addArrow(EventId id, std::optional<std::size_t> source, const MessageLabel& label);
    [[nodiscard]] EventId originalOf(EventId message) const;
    static void setEnd(DiagramArrow& arrow, EventId id, const trace::Event& event);
    void endArrow(EventId id);
    void addArrival(EventId id);
    void nameResponse(DiagramStep& step, EventId id);
    void addRequest(EventId id);
    void addResponse(EventId id);
    void addDot(EventId id, std::size_t lane);
    void connect(EventId id, std::size_t source);
    void endOpenArrows();

    const trace::Trace& m_trace;
    const DiagramSelection& m_selection;
    const Vocabulary& m_vocabulary;
    trace::Capabilities m_capabilities;
    std::optional<trace::RunInfo> m_renamed;
    analysis::rounds::RoundMessages m_rounds;
    /// For each of m_rounds: its index in the diagram, if it is shown.
    std::vector<std::optional<std::size_t>> m_shownRounds;
    std::set<EventId> m_roundSteps; ///< the steps that begin or decide a shown round
    MessageDiagram m_diagram;
    std::map<EventId, std::size_t> m_stepOf;
    std::map<EventId, std::size_t> m_arrowOf;
    std::map<std::size_t, std::size_t> m_sentBy; ///< the number of messages of each step
    bool m_hasProvisionalText = false; ///< true if the newest step's last text is a note
    std::size_t m_simultaneous = 0;
};

} // namespace lightcone::render

#pragma once

#include "views/window/stage/frame_layout.h"
#include "views/window/stage/pane.h"

#include <array>
#include <optional>

namespace lightcone::window {

class Divider;

/// The window's frame for runs and lessons: a column, the nodes with their board, the timeline and
/// the lists, and the bar at the bottom. arrange() computes each panel's position from a few
/// members, and never from a panel's content.
class Stage final : public QWidget
{
    Q_OBJECT

public:
    /// From this width, the details have a pane of their own.
    static constexpr int wideFrom = 1760;
    /// Below this width, the scenario has no room beside the timeline, and becomes a tab.
    static constexpr int narrowBelow = 1120;

    Stage(const common::theme::Theme& theme, QWidget* parent);

    /// A panel that only some runs have starts with `offered` false; see setOffered().
    void add(const StagePanel& panel);
    /// Sets the widgets above and below the column's tabs.
    void setColumnWidgets(const QList<QWidget*>& above, const QList<QWidget*>& below);
    /// Sets the widget that replaces the column while a lesson is narrated.
    void setLessonColumn(QWidget& column);
    /// Adds a row across the whole stage.
    void addHeader(QWidget& header);
    /// Sets the row below a lesson's pictures.
    void setFooter(QWidget& footer);
    /// Sets the middle of the bar.
    void setScrubber(QWidget& scrubber);
    /// Sets the two ends of the bar. A lesson hides the transport, because it has its own.
    void setBarEnds(QWidget& transport, QWidget& clock);
    /// All pictures, with their footer.
    [[nodiscard]] QWidget& pictures() const { return *m_pictures; }
    /// Returns the layout for messages that float, and so move nothing; see Overlay.
    [[nodiscard]] QBoxLayout& banners() const { return *m_banners; }
    /// Returns the layout for a lesson's texts during free exploration: a band of fixed height in
    /// the column.
    [[nodiscard]] QBoxLayout& narration() const { return *m_narration; }
    /// Sets whether the run needs the band for narration().
    void setNarrated(bool narrated);
    /// Adds *Find* to the tab row of the timeline's pane.
    void addFilter(QWidget& bar);
    /// A presentation shows that row only while *Find* is open.
    void setFinding(bool finding);

    [[nodiscard]] const StagePanel& panel(PanelId id) const;
    [[nodiscard]] std::vector<PanelId> offeredPanels() const;
    void setTitle(PanelId id, const QString& title);
    void setOffered(PanelId id, bool offered);

    /// Whether the panel is the front one of its pane. The pane itself may be hidden.
    [[nodiscard]] bool isInFront(PanelId id) const;
    [[nodiscard]] bool isShown(PanelId id) const;

    /// Gives a panel a tab, and brings the panel into view.
    void reveal(PanelId id);
    /// Gives the keyboard focus to a panel that is shown, unless the panel has it already.
    void focusPanel(PanelId id);
    /// Like reveal(), but shows the panel beside the timeline until another run opens.
    void revealBeside(PanelId id);
    /// Reveals the timeline with most of the height, for the messages of an incident or a request.
    void openMessages();
    /// Gives the height back to the cluster.
    void closeMessages();
    /// Brings a panel to the front of its pane, and changes nothing else.
    void bringForward(PanelId id);
    /// Moves a panel to the back of its pane, which uncovers the previous front panel.
    void sendBack(PanelId id);

    /// Whether the lists are beside the timeline instead of behind it.
    [[nodiscard]] bool isSplit() const { return !m_lesson && (m_split || m_splitForRun); }
    void setSplit(bool split);

    /// Fills the window with the pane of a panel. nullopt shows all panes again.
    void maximizePanel(std::optional<PanelId> id);
    [[nodiscard]] bool isPanelMaximized(PanelId id) const { return m_maximized == paneSlotOf(id); }
    /// Maximises the pane that has the keyboard focus, or shows all panes again.
    void toggleMaximized();

    /// What a lesson's `stage` lines show.
    struct LessonPictures
    {
        bool hasUpper = true; ///< the nodes or the board
        bool hasLower = true; ///< the timeline
        bool hasBar = true;
        int footerHeight = 0;
        friend bool operator==(const LessonPictures&, const LessonPictures&) = default;
    };

    void setLesson(bool lesson);
    void showPictures(const LessonPictures& pictures);
    /// Sets whether a lesson shows the list of choices at full height, instead of beside the
    /// timeline.
    void setChoicesAside(bool aside);
    void setPresenting(bool presenting);
    [[nodiscard]] bool isPresenting() const { return m_presenting; }
    /// Sets the row that a presentation shows above the pictures, unless a lesson's text is read.
    void setPresentationBar(QWidget& bar);
    [[nodiscard]] bool showsPresentationBar() const
    {
        return m_presenting && (!m_lesson || isStepping());
    }
    /// Whether the bar with the fault strip is shown. Only a lesson's stage and presented manual
    /// stepping do without it.
    [[nodiscard]] bool showsBar() const;
    /// A run without a cluster gives the cluster's space to the timeline, until reveal() asks for
    /// the cluster.
    void setHasCluster(bool hasCluster);

    [[nodiscard]] FrameMode mode() const;
    /// Returns the part of the cluster's width that the user has given to the nodes in this mode,
    /// or zero for the default.
    [[nodiscard]] double nodesShare() const;
    void storeNodesShare(double share);

    /// Brings the episodes and the timeline to the front after another run has opened.
    void resetForRun();

    /// Returns the user's layout. restoreState() ignores data that it does not understand.
    [[nodiscard]] QByteArray saveState() const;
    void restoreState(const QByteArray& saved);
    /// Shows the same panels as the stage of a replaced window.
    void restoreFrom(const Stage& old);

signals:
    /// Panels may have been added, removed or moved.
    void arranged();
    /// A panel of the column was requested while a lesson replaces the column.
    void columnRequested();
    /// The user has pressed the mouse's back button, or an Esc that no panel has handled.
    void backRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class PaneSlot : std::uint8_t { Column, Upper, Lower, Side, Aside };
    static constexpr std::array paneSlots{PaneSlot::Column, PaneSlot::Upper, PaneSlot::Lower,
                                          PaneSlot::Side, PaneSlot::Aside};

    void build();
    void connectPanes();
    void addDividers();
    void arrange();
    void placeParts();
    [[nodiscard]] FrameParts frameParts() const;
    [[nodiscard]] bool isStepping() const { return panel(PanelId::Stepping).offered; }
    /// Returns mode(), but without FrameMode::Reading, which changes no width.
    [[nodiscard]] FrameMode modeOfWidths() const;
    [[nodiscard]] Dividers& dividersOf(FrameMode mode);
    [[nodiscard]] const Dividers& dividersOf(FrameMode mode) const;
    void maximizePane(std::optional<PaneSlot> place);
    [[nodiscard]] StagePanel& at(PanelId id) { return m_panels.at(static_cast<std::size_t>(id)); }
    [[nodiscard]] Pane& pane(PaneSlot place) const;
    [[nodiscard]] PaneSlot paneSlotOf(PanelId id) const;
    [[nodiscard]] const StagePanel* frontOf(PaneSlot place) const;
    [[nodiscard]] bool isPaneVisible(PaneSlot place) const;

    const common::theme::Theme& m_theme;
    std::array<StagePanel, static_cast<std::size_t>(PanelId::Scenario) + 1> m_panels;
    std::array<Pane*, paneSlots.size()> m_panes{};
    QWidget* m_body = nullptr; ///< everything below the headers
    QWidget* m_column = nullptr;
    QWidget* m_lessonColumn = nullptr;
    QWidget* m_pictures = nullptr;
    QWidget* m_rows = nullptr;
    QWidget* m_footer = nullptr;
    QWidget* m_bar = nullptr;
    QWidget* m_transport = nullptr;
    Divider* m_columnDivider = nullptr;
    Divider* m_asideDivider = nullptr;
    Divider* m_rowDivider = nullptr;
    Divider* m_sideDivider = nullptr;
    QBoxLayout* m_banners = nullptr;
    QBoxLayout* m_narration = nullptr;
    QWidget* m_narrationBand = nullptr;
    QWidget* m_presentationBar = nullptr;

    std::array<Dividers, static_cast<std::size_t>(FrameMode::PresentedStepping) + 1> m_dividers{};
    FrameLayout m_layout;
    LessonPictures m_lessonPictures;
    std::uint64_t m_raises = 0;
    std::optional<PaneSlot> m_maximized;
    bool m_split = false;
    bool m_splitForRun = false;
    bool m_hasOpenMessages = false;
    bool m_hasCluster = true;
    bool m_isFinding = false;
    bool m_narrow = false;
    bool m_wide = false;
    bool m_lesson = false;
    bool m_choicesAside = false;
    bool m_presenting = false;
};

} // namespace lightcone::window

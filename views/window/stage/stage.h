#pragma once

#include "views/window/stage/pane.h"

#include <array>
#include <optional>

class QSplitter;

namespace lightcone::window {

/// The window's layout for runs and lessons: a column, the nodes with their board, and below them
/// the timeline and the lists. arrange() computes each panel's position from a few members.
class Stage final : public QWidget
{
    Q_OBJECT

public:
    /// From this width, the details have a pane of their own.
    static constexpr int wideFrom = 1760;
    /// Below this width, the scenario has no room beside the timeline, and becomes a tab.
    static constexpr int narrowBelow = 1120;

    Stage(const common::theme::Theme& theme, QWidget* parent);

    /// Returns the column's width for a window width: 330 pixels for 1280, and 420 for 1920.
    static int columnWidthFor(int window);

    /// A panel that only some runs have starts with `offered` false; see setOffered().
    void add(const StagePanel& panel);
    /// Sets the widgets above and below the column's tabs.
    void setColumnWidgets(QWidget& head, QWidget& path, QWidget& foot);
    /// Sets the widget that replaces the column while a lesson is narrated.
    void setLessonColumn(QWidget& column);
    /// Adds a row across the whole stage.
    void addHeader(QWidget& header);
    /// Adds a row below the pictures.
    void addFooter(QWidget& footer);
    /// All pictures, with their banners and footers.
    [[nodiscard]] QWidget& pictures() const { return *m_middle; }
    /// Returns the layout for messages that float over the lower edge of the pictures, and so move
    /// nothing.
    [[nodiscard]] QBoxLayout& banners() const { return *m_banners; }
    /// Returns the layout for a lesson's texts during free exploration. They float over a band
    /// above the pictures.
    [[nodiscard]] QBoxLayout& narration() const { return *m_narration; }
    /// Sets whether the run needs the band for narration().
    void setNarrated(bool narrated);
    /// Adds the filter's button and bar to the timeline's pane.
    void addFilter(QWidget& button, QWidget& bar);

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

    void setLesson(bool lesson);
    /// Sets which panes a lesson shows: `upper` has the nodes and the board, and `lower` the
    /// timeline.
    void showPictures(bool upper, bool lower);
    /// Sets whether a lesson shows the list of choices at full height, instead of beside the
    /// timeline.
    void setChoicesAside(bool aside);
    void setPresenting(bool presenting);
    /// Sets the row that a presentation shows above the pictures of a free run.
    void setPresentationBar(QWidget& bar);
    [[nodiscard]] bool showsPresentationBar() const { return m_presenting && !m_lesson; }
    /// Sets whether the timeline shows messages, which need more height than the overview.
    void setShowsMessages(bool shows);
    void setStripWanted(bool wanted);
    /// Whether the fault strip is shown. Lessons, presentations and a maximised pane hide it.
    [[nodiscard]] bool showsStrip() const
    {
        return m_wantsStrip && !m_lesson && !m_presenting && !m_maximized;
    }

    /// Brings the episodes and the timeline to the front after another run has opened.
    void resetForRun();
    /// Sets the percentage of the height that this run's nodes get, unless the user has moved the
    /// splitter.
    void suggestUpperPercent(int percent);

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
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class PaneSlot : std::uint8_t { Column, Upper, Lower, Side, Aside };
    static constexpr std::array paneSlots{PaneSlot::Column, PaneSlot::Upper, PaneSlot::Lower,
                                          PaneSlot::Side, PaneSlot::Aside};

    /// The sizes to which the user has dragged the splitters; zero for a splitter that was not
    /// moved.
    struct SplitterSizes
    {
        int column = 0; ///< pixels
        int aside = 0; ///< pixels
        int upper = 0; ///< percent of the height
        int side = 0; ///< percent of the width below the nodes
    };

    void build();
    void connectPanes();
    void arrange();
    void applySizes();
    void storeSizes(const QSplitter* moved);
    void maximizePane(std::optional<PaneSlot> place);
    [[nodiscard]] StagePanel& at(PanelId id) { return m_panels.at(static_cast<std::size_t>(id)); }
    [[nodiscard]] Pane& pane(PaneSlot place) const;
    [[nodiscard]] PaneSlot paneSlotOf(PanelId id) const;
    [[nodiscard]] const StagePanel* frontOf(PaneSlot place) const;
    [[nodiscard]] bool isPaneVisible(PaneSlot place) const;

    const common::theme::Theme& m_theme;
    std::array<StagePanel, static_cast<std::size_t>(PanelId::Scenario) + 1> m_panels;
    std::array<Pane*, paneSlots.size()> m_panes{};
    QWidget* m_column = nullptr;
    QWidget* m_middle = nullptr;
    QWidget* m_below = nullptr;
    QWidget* m_aside = nullptr;
    QBoxLayout* m_body = nullptr;
    QBoxLayout* m_banners = nullptr;
    QSplitter* m_columns = nullptr;
    QSplitter* m_rows = nullptr;
    QSplitter* m_halves = nullptr; ///< splits the timeline from the pane beside it
    QBoxLayout* m_narration = nullptr;
    QWidget* m_narrationBand = nullptr;
    QWidget* m_presentationBar = nullptr;
    std::vector<QWidget*> m_columnControls; ///< the widgets above and below the column's tabs

    SplitterSizes m_sizes;
    int m_suggestedShare = 0;
    std::uint64_t m_raises = 0;
    std::optional<PaneSlot> m_maximized;
    bool m_split = false;
    bool m_splitForRun = false;
    bool m_wantsStrip = false;
    bool m_narrated = false;
    bool m_narrow = false;
    bool m_wide = false;
    bool m_lesson = false;
    bool m_lessonUpper = true;
    bool m_lessonLower = true;
    bool m_choicesAside = false;
    bool m_presenting = false;
    bool m_showsMessages = true;
};

} // namespace lightcone::window

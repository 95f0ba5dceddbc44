#pragma once

#include "views/window/stage/pane.h"

#include <array>
#include <optional>

class QSplitter;

namespace lightcone::window {

/// The layout of free runs and lessons: a column, the nodes with their board, and the timeline
/// with the lists below them. Where each panel stands is a function of a few members.
class Stage final : public QWidget
{
    Q_OBJECT

public:
    /// From this width, the details have a pane of their own.
    static constexpr int wideFrom = 1760;
    /// Below this width, the scenario has no room beside the timeline, and becomes a tab.
    static constexpr int narrowBelow = 1120;

    Stage(const common::theme::Theme& theme, QWidget* parent);

    /// 330 pixels of a window of 1280, and 420 of 1920.
    static int columnWidthFor(int window);

    /// A panel that only some runs have starts with `offered` false; see setOffered().
    void add(const StagePanel& panel);
    /// What stands above and below the column's tabs.
    void setColumnWidgets(QWidget& head, QWidget& path, QWidget& foot);
    /// Takes the column's place while a lesson is told.
    void setLessonColumn(QWidget& column);
    /// Adds a row across the whole stage.
    void addHeader(QWidget& header);
    /// Adds a row below the pictures.
    void addFooter(QWidget& footer);
    /// All pictures, with their banners and footers.
    [[nodiscard]] QWidget& pictures() const { return *m_middle; }
    /// Messages that float over the lower edge of the pictures, and so move nothing.
    [[nodiscard]] QBoxLayout& banners() const { return *m_banners; }
    /// The texts of a lesson that is explored freely. They float over a band above the pictures.
    [[nodiscard]] QBoxLayout& narration() const { return *m_narration; }
    /// Whether this run needs that band.
    void setNarrated(bool narrated);
    /// The filter's button and row belong to the timeline's pane.
    void addFilter(QWidget& button, QWidget& bar);

    [[nodiscard]] const StagePanel& panel(PanelId id) const;
    [[nodiscard]] std::vector<PanelId> offeredPanels() const;
    void setTitle(PanelId id, const QString& title);
    void setOffered(PanelId id, bool offered);

    /// Whether it is the one that its pane shows. The pane itself may be hidden.
    [[nodiscard]] bool isInFront(PanelId id) const;
    [[nodiscard]] bool isShown(PanelId id) const;

    /// Offers a panel and brings it into view.
    void reveal(PanelId id);
    /// The same beside the timeline, until another run opens.
    void revealBeside(PanelId id);
    /// Brings a panel to the front of its pane, and changes nothing else.
    void bringForward(PanelId id);
    /// Uncovers the panel that was in front before this one.
    void sendBack(PanelId id);

    /// Whether the lists stand beside the timeline instead of behind it.
    [[nodiscard]] bool isSplit() const { return !m_lesson && (m_split || m_splitForRun); }
    void setSplit(bool split);

    /// Fills the window with the pane of a panel; nothing: shows all panes again.
    void maximizePanel(std::optional<PanelId> id);
    [[nodiscard]] bool isPanelMaximized(PanelId id) const { return m_maximized == paneSlotOf(id); }
    /// The same for the pane that has the keyboard focus, or back.
    void toggleMaximized();

    void setLesson(bool lesson);
    /// Which panes a lesson shows: that of the nodes and the board, and that of the timeline.
    void showPictures(bool upper, bool lower);
    void setPresenting(bool presenting);
    /// Lessons and presentations show only their pictures, and so does a pane that fills the
    /// window.
    [[nodiscard]] bool showsStrip() const { return !m_lesson && !m_presenting && !m_maximized; }

    /// Another run has opened: its story and its timeline come to the front.
    void resetForRun();
    /// How many percent of the height this run's nodes need, unless the user has chosen.
    void suggestUpperPercent(int percent);

    /// What the user has arranged. restore() ignores what it does not understand.
    [[nodiscard]] QByteArray saveState() const;
    void restoreState(const QByteArray& saved);
    /// Shows the same panels as the stage of a replaced window.
    void restoreFrom(const Stage& old);

signals:
    /// Panels may have come, gone or moved.
    void arranged();
    /// A panel of the column is wanted, but a lesson has its place.
    void columnRequested();
    /// Esc that no panel has used, or the mouse's back button.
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

    /// Where the user has dragged the splitters; zero: nowhere.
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
    QSplitter* m_halves = nullptr; ///< the timeline and what stands beside it
    QBoxLayout* m_narration = nullptr;
    QWidget* m_narrationBand = nullptr;

    SplitterSizes m_sizes;
    int m_suggestedShare = 0;
    std::uint64_t m_raises = 0;
    std::optional<PaneSlot> m_maximized;
    bool m_split = false;
    bool m_splitForRun = false;
    bool m_narrated = false;
    bool m_narrow = false;
    bool m_wide = false;
    bool m_lesson = false;
    bool m_lessonUpper = true;
    bool m_lessonLower = true;
    bool m_presenting = false;
};

} // namespace lightcone::window

#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/stepping/choice_commands.h"

#include <QPointer>
#include <QScrollArea>

#include <span>
#include <vector>

class QVBoxLayout;

namespace lightcone::panels::stepping {

class ChoiceRow;
class ListContent;

/// The groups of choices. Hovering previews a choice, and a click takes it. Only a new list or a
/// click on a link changes the layout, so that no row moves under the mouse.
class ChoiceListView final : public QScrollArea
{
    Q_OBJECT

public:
    ChoiceListView(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    /// A presentation has large text. A few choices are sentences, and more choices stand below
    /// their headings, in two columns if necessary.
    void setPresented(bool presented);

    /// Whether the list itself shows the preview. A presentation does that for a row, if each row
    /// has room for a preview below it.
    [[nodiscard]] bool showsPreview() const { return m_showsPreview; }

    void showAllRequests();

signals:
    /// The rows, the selection or a preview has changed.
    void refreshed();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    /// A row or a chip, and the widget of the list that contains it.
    struct ShownEntry
    {
        ChoiceRow* row;
        QWidget* line;
    };

    void refresh();
    void refreshAnew();
    void showSelection();
    void revealSelection();
    [[nodiscard]] std::vector<std::size_t> entriesToShow() const;
    void rebuild();
    [[nodiscard]] bool hasRoomForSentences() const;
    void clearLines();
    void buildLines();
    void foldIntoColumns();
    void addGroup(std::size_t group, std::span<const std::size_t> entries);
    [[nodiscard]] std::vector<QToolButton*> makeLinks(std::size_t group, std::size_t shownCount);
    void addHeading(const session::ChoiceGroup& group, const std::vector<QToolButton*>& links);
    void wrapInto(QWidget& line, const std::vector<QWidget*>& widgets);
    void addChips(std::size_t group, std::span<const std::size_t> entries);
    void addFoldedGroups();
    int placeFaultLines();
    [[nodiscard]] ChoiceRow* makeRow(std::size_t index, bool isChip, QWidget* parent);
    [[nodiscard]] int usableWidth() const;

    const common::theme::Theme& m_theme;
    common::run::ManualStepper& m_stepper;
    ChoiceCommands m_commands;
    ListContent* m_content;
    QVBoxLayout* m_lines;
    QPointer<QWidget> m_faultLines; ///< the restarts and crashes
    std::vector<ShownEntry> m_shown;
    std::vector<QWidget*> m_rowLines; ///< the rows, and their headings in a presentation
    /// What the widgets were built for.
    std::shared_ptr<const session::SteppingMoment> m_builtMoment;
    std::vector<std::size_t> m_builtEntries;
    QSize m_builtSize;
    std::size_t m_maxRowsOfGroup;
    std::optional<std::size_t> m_keptInView; ///< the selected entry, apart from hovering
    int m_previewGap = 0;
    bool m_showsSentences = false;
    bool m_showsPreview = false;
    bool m_isPresented = false;
    bool m_wasClicked = false; ///< true from a click with the mouse until the next list is shown
};

} // namespace lightcone::panels::stepping

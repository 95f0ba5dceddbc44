#pragma once

#include "views/common/theme/theme.h"

#include <QAbstractListModel>
#include <QLineEdit>
#include <QListView>
#include <QPointer>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace lightcone::window {

/// An entry of the command palette.
struct PaletteCommand
{
    QString text;
    QString group; ///< "Faults", "Library": shown in muted colour before the text
    QString keys; ///< its shortcut, or empty
    std::function<void()> run;

    /// For a lesson: returns common::run::searchRank() for the typed text.
    std::function<int(const QString&)> rank{};
    QStringList synonyms{}; ///< other names that find the command
};

/// Returns the commands that the typed text itself spells, such as the line `cut n2 n5`.
using TypedCommands = std::function<std::vector<PaletteCommand>(const QString& typed)>;

/// Returns how well the typed letters match a text, in order and with gaps, or nullopt if they do
/// not match. Beginnings of words and consecutive letters score higher.
std::optional<int> fuzzyScore(const QString& typed, const QString& text);

/// The entries that match a text: first the typed commands, then other commands, then lessons.
class CommandModel final : public QAbstractListModel
{
    Q_OBJECT

public:
    enum Role { GroupRole = Qt::UserRole, KeysRole };

    explicit CommandModel(std::vector<PaletteCommand> commands, TypedCommands typedCommands = {});

    void setFilterText(const QString& typed);
    [[nodiscard]] const PaletteCommand& at(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;

private:
    std::vector<PaletteCommand> m_commands;
    TypedCommands m_typedCommands;
    std::vector<PaletteCommand> m_shown;
};

/// Finds any command of the window from a few letters. The palette covers its parent instead of
/// being a window, because Wayland closes a popup after a brief key press, and places a dialog
/// anywhere.
class CommandPalette final : public QWidget
{
    Q_OBJECT

public:
    CommandPalette(const common::theme::Theme& theme, std::vector<PaletteCommand> commands,
                   TypedCommands typedCommands, QWidget* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    bool focusNextPrevChild(bool /*next*/) override { return true; }

private:
    void coverParent();
    bool handleKey(int key);
    void runSelected();

    QPointer<QWidget> m_previousFocus;
    QFrame* m_panel;
    CommandModel m_model;
    QLineEdit* m_field;
    QListView* m_list;
};

} // namespace lightcone::window

#pragma once

#include "views/common/theme/theme.h"
#include "views/pages/start/lesson_path_card.h"
#include "views/pages/start/lesson_path_info.h"
#include "views/pages/start/start_option_button.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QStringList>
#include <QTreeWidget>
#include <QWidget>

#include <vector>

class QGridLayout;
class QVBoxLayout;

namespace lightcone::pages::start {

/// The first page that a user sees: the learning paths with their lessons, a search, an index of
/// topics, and other ways to begin.
class StartPage final : public QWidget
{
    Q_OBJECT

public:
    /// `options` are the commands that are listed beside the lessons.
    StartPage(const common::theme::Theme& theme, const std::vector<StartOption>& options,
              QWidget* parent = nullptr);

    void setPaths(std::vector<LessonPathInfo> paths);
    void setRecent(const QStringList& files);

    /// Shows a sentence about the paths that are not available yet. An empty sentence hides the
    /// label.
    void setMissingText(const QString& sentence);

    /// Shows the lessons of a path.
    void selectPath(int path);
    [[nodiscard]] int selectedPath() const { return m_chosen; }

    /// The lesson that the big button opens; nullptr if all are finished.
    [[nodiscard]] const LessonInfo* nextLesson() const;

    [[nodiscard]] QTreeWidget& lessons() { return *m_lessons; }
    [[nodiscard]] QLineEdit& search() { return *m_search; }
    [[nodiscard]] QListWidget& topics() { return *m_topics; }

    /// Ends a search, and puts the focus on the next lesson.
    void takeFocus();

signals:
    /// The user wants to open a lesson or a recent file.
    void fileRequested(const QString& file);
    /// Emitted just before fileRequested() for a lesson, with the path in which the lesson was
    /// chosen.
    void pathFollowed(const QString& id);
    /// The user wants a running cluster of this protocol.
    void clusterRequested(const QString& protocol);
    void leaveRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    bool forwardInputMethod(QEvent& event);
    QWidget* makeSidebar(const std::vector<StartOption>& options);
    QWidget* makeLessonArea();
    void layOutCards();
    void scrollToLessons();
    QLayout* makeSearch();
    void makeTopics();
    void listTopics();
    void showLessons();
    void showPath(const LessonPathInfo& path);
    void showSearchResults();
    QTreeWidgetItem* addLesson(const LessonInfo& lesson, const QString& mark, const QString& aside);
    [[nodiscard]] const LessonPathInfo* nextPath() const;
    void openLesson(const QTreeWidgetItem* item);

    const common::theme::Theme& m_theme;
    std::vector<LessonPathInfo> m_paths;
    std::vector<LessonPathCard*> m_cards;
    int m_chosen = 0;
    QVBoxLayout* m_recent = nullptr;
    QGridLayout* m_grid = nullptr;
    QPushButton* m_continue = nullptr;
    QLabel* m_missing = nullptr;
    QLabel* m_heading = nullptr;
    QLineEdit* m_search = nullptr;
    QPushButton* m_index = nullptr; ///< checked while the topics are shown
    QListWidget* m_topics = nullptr;
    QTreeWidget* m_lessons = nullptr;
};

} // namespace lightcone::pages::start

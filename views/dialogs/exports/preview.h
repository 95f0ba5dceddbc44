#pragma once

#include "views/dialogs/exports/errand.h"

#include <QStackedWidget>
#include <QTimer>

class QLabel;
class QPlainTextEdit;
class QScrollArea;

namespace lightcone::dialogs::exports {

/// Shows what a job makes: its picture, its text, or why it fails. One job runs at a time.
class Preview final : public QStackedWidget
{
    Q_OBJECT

public:
    /// `keeper` is the parent of its errands. `prepare`: see Offer.
    Preview(const common::theme::Theme& theme, QObject& keeper, std::function<Job()> prepare,
            QWidget* parent);

    /// Forgets what it shows, and asks for a new job when the choice has come to rest.
    void invalidate();
    [[nodiscard]] bool settled() const { return m_runningJob == nullptr && !m_rest.isActive(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void begin();
    void present(const Result<Product>& product);
    [[nodiscard]] int pixelsAcross() const;

    const common::theme::Theme& m_theme;
    QObject& m_keeper;
    std::function<Job()> m_prepare;
    QScrollArea* m_scroll;
    QLabel* m_picture;
    QPlainTextEdit* m_text;
    QTimer m_rest;
    BackgroundJob* m_runningJob = nullptr;
};

} // namespace lightcone::dialogs::exports

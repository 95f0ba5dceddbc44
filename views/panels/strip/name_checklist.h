#pragma once

#include <QComboBox>

namespace lightcone::panels::strip {

/// A combo box in which several names can be ticked. Its list stays open until Enter, Esc or a
/// click beside it.
class NameChecklist final : public QComboBox
{
    Q_OBJECT

public:
    explicit NameChecklist(QWidget* parent);

    void setNames(const QStringList& names, const QStringList& ticked);
    [[nodiscard]] QStringList tickedNames() const;

signals:
    void ticksChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void toggle(int row);
};

} // namespace lightcone::panels::strip

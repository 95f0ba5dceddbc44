#pragma once

#include "engine/session/editing/fault_form.h"

#include <QWidget>

#include <functional>
#include <map>

class QComboBox;
class QLabel;
class QLineEdit;

namespace lightcone::panels::strip {

class NameChecklist;

/// The labelled fields of a session::FaultForm. Shows only the fields that the fault's kind has.
class FaultFields final : public QWidget
{
    Q_OBJECT

public:
    /// The model must outlive the widget. `protocol` selects the translations of the card's texts.
    FaultFields(const session::FaultFormModel& model, std::string protocol, QWidget* parent);

    [[nodiscard]] const session::FaultForm& form() const { return m_form; }

    /// Replaces each field by its value as a text.
    void makeReadOnly();

    /// Shows the error below its field, and removes the previous error.
    void showError(const std::optional<session::FaultFieldError>&);
    [[nodiscard]] QWidget& fieldOf(session::FaultField) const;

signals:
    void edited();

private:
    struct FieldRow
    {
        QWidget* row = nullptr;
        QLabel* label = nullptr;
    };

    void addRow(QWidget& field, const char* name);
    QComboBox* addChoice(const char* name, std::function<void(const QComboBox&)> store);
    QLineEdit* addText(const char* name, std::string session::FaultForm::* member);
    /// An empty label hides the row.
    void labelRow(QWidget& field, const QString& label);
    void showForm();
    void showTargets();
    [[nodiscard]] QString translated(const std::string& text) const;

    const session::FaultFormModel& m_model;
    std::string m_protocol;
    session::FaultForm m_form;
    std::map<QWidget*, FieldRow> m_rows;
    QWidget* m_wrongField = nullptr;
    QComboBox* m_kind = nullptr;
    QComboBox* m_messageType = nullptr;
    QComboBox* m_target = nullptr;
    NameChecklist* m_group = nullptr;
    QComboBox* m_peer = nullptr;
    QComboBox* m_direction = nullptr;
    QLineEdit* m_strength = nullptr;
    QLineEdit* m_start = nullptr;
    QLineEdit* m_duration = nullptr;
    QComboBox* m_repeat = nullptr;
    QLineEdit* m_period = nullptr;
    QLineEdit* m_times = nullptr;
};

} // namespace lightcone::panels::strip
